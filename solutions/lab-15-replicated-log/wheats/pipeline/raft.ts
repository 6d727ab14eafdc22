// A class with a log that is changed in place. A new leader appends a no-op. Once a follower has accepted something,
// the leader streams batches of three, moving nextIndex before any reply, up to a window. A refusal returns it to
// probing, a term at a time. A new commitIndex is announced at once. The one `store` comes last in its list.
import type {
  AppendEntries,
  AppendEntriesReply,
  Command,
  CreateRaft,
  Effect,
  LogEntry,
  Message,
  PersistentState,
  Raft,
  RaftOptions,
  RequestVote,
  RequestVoteReply,
  Role,
} from '#contracts/raft.ts';

const BATCH = 3;
const WINDOW = 12;

interface Progress {
  readonly id: string;
  next: number;
  match: number;
  streaming: boolean;
}

class Server implements Raft {
  private readonly options: RaftOptions;
  private readonly quorum: number;
  private term = 0;
  private vote: string | null = null;
  private log: LogEntry[] = [];
  private role: Role = 'follower';
  private committed = 0;
  private voters = new Set<string>();
  private followers: Progress[] = [];
  private dirty = false;
  private outbox: Effect[] = [];

  constructor(options: RaftOptions) {
    this.options = options;
    this.quorum = Math.ceil(options.peers.length / 2) + 1;
  }

  start(stored: PersistentState) {
    this.term = stored.currentTerm;
    this.vote = stored.votedFor;
    this.log = [...stored.log];
    this.wait();
    return this.drain();
  }

  // There is one timer. What it means depends on the role.
  elapsed() {
    if (this.role === 'leader') this.broadcast();
    else this.campaign();
    return this.drain();
  }

  receive(from: string, m: Message) {
    if (m.term > this.term) {
      if (this.role === 'leader') this.wait();
      this.enter(m.term, 'follower', null);
    }
    switch (m.type) {
      case 'RequestVote':
        this.consider(m);
        break;
      case 'RequestVoteReply':
        this.tally(from, m);
        break;
      case 'AppendEntries':
        this.send(from, this.accept(m));
        break;
      case 'AppendEntriesReply':
        this.track(from, m);
        break;
    }
    return this.drain();
  }

  propose(command: Command) {
    if (this.role !== 'leader') return [];
    this.append({ term: this.term, command });
    for (const follower of this.followers) this.stream(follower);
    return this.drain();
  }

  status() {
    return { ...this.persistent(), role: this.role, commitIndex: this.committed };
  }

  private campaign() {
    const { self, peers } = this.options;
    this.enter(this.term + 1, 'candidate', self);
    this.voters = new Set([self]);
    this.wait();
    const lastLogIndex = this.log.length;
    for (const peer of peers) {
      this.send(peer, {
        type: 'RequestVote',
        term: this.term,
        candidateId: self,
        lastLogIndex,
        lastLogTerm: this.termAt(lastLogIndex),
      });
    }
  }

  private consider(m: RequestVote) {
    const lead = m.lastLogTerm - this.termAt(this.log.length) || m.lastLogIndex - this.log.length;
    const voteGranted =
      m.term === this.term && lead >= 0 && (this.vote ?? m.candidateId) === m.candidateId;
    if (voteGranted) {
      this.vote = m.candidateId;
      this.dirty = true;
      this.wait();
    }
    this.send(m.candidateId, { type: 'RequestVoteReply', term: this.term, voteGranted });
  }

  private tally(from: string, m: RequestVoteReply) {
    if (this.role !== 'candidate' || m.term !== this.term || !m.voteGranted) return;
    if (this.voters.add(from).size < this.quorum) return;
    this.role = 'leader';
    this.followers = this.options.peers.map((id) => ({
      id,
      next: this.log.length + 1,
      match: 0,
      streaming: false,
    }));
    this.append({ term: this.term, command: null });
    this.broadcast();
  }

  private accept(m: AppendEntries): AppendEntriesReply {
    const no = {
      type: 'AppendEntriesReply',
      term: this.term,
      success: false,
      matchIndex: 0,
    } as const;
    if (m.term < this.term) return no;
    this.role = 'follower';
    this.wait();
    if (m.prevLogIndex > this.log.length) return { ...no, conflictIndex: this.log.length + 1 };
    const found = this.termAt(m.prevLogIndex);
    if (found !== m.prevLogTerm) {
      return {
        ...no,
        conflictTerm: found,
        conflictIndex: this.log.findIndex((e) => e.term === found) + 1,
      };
    }
    let index = m.prevLogIndex;
    for (const entry of m.entries) {
      if (this.termAt(++index) === entry.term) continue;
      this.log.length = index - 1;
      this.append(entry);
    }
    this.commit(Math.min(m.leaderCommit, index));
    return { ...no, success: true, matchIndex: index };
  }

  private track(from: string, m: AppendEntriesReply) {
    if (this.role !== 'leader' || m.term !== this.term) return;
    const follower = this.followers.find(({ id }) => id === from)!;
    if (!m.success) {
      const shared = this.log.findLastIndex((e) => e.term === m.conflictTerm) + 1;
      const hint = shared > 0 ? shared + 1 : (m.conflictIndex ?? follower.next - 1);
      const next = Math.max(follower.match + 1, hint);
      if (next >= follower.next) return;
      follower.next = next;
      follower.streaming = false;
      return this.sendBatch(follower);
    }
    if (m.matchIndex <= follower.match) return;
    follower.match = m.matchIndex;
    follower.next = Math.max(follower.next, follower.match + 1);
    follower.streaming = true;
    this.stream(follower);
    const agreed = [this.log.length, ...this.followers.map((f) => f.match)].sort((a, b) => b - a)[
      this.quorum - 1
    ]!;
    if (agreed > this.committed && this.termAt(agreed) === this.term) {
      this.commit(agreed);
      this.broadcast();
    }
  }

  private stream(follower: Progress) {
    while (
      follower.streaming &&
      follower.next <= Math.min(this.log.length, follower.match + WINDOW)
    )
      this.sendBatch(follower);
  }

  private sendBatch(follower: Progress) {
    const prevLogIndex = follower.next - 1;
    const entries = this.log.slice(prevLogIndex, prevLogIndex + BATCH);
    if (follower.streaming) follower.next += entries.length;
    this.send(follower.id, {
      type: 'AppendEntries',
      term: this.term,
      leaderId: this.options.self,
      prevLogIndex,
      prevLogTerm: this.termAt(prevLogIndex),
      entries,
      leaderCommit: this.committed,
    });
  }

  private broadcast() {
    for (const follower of this.followers) this.sendBatch(follower);
    this.outbox.push({
      effect: 'schedule',
      timer: 'alarm',
      delayMs: this.options.settings.heartbeatMs,
    });
  }

  private wait() {
    const { electionTimeoutMinMs: min, electionTimeoutMaxMs: max } = this.options.settings;
    this.outbox.push({
      effect: 'schedule',
      timer: 'alarm',
      delayMs: min + this.options.random() * (max - min),
    });
  }

  private commit(upTo: number) {
    for (const { command } of this.log.slice(this.committed, upTo)) {
      this.outbox.push({ effect: 'apply', index: ++this.committed, command });
    }
  }

  private enter(term: number, role: Role, vote: string | null) {
    this.term = term;
    this.role = role;
    this.vote = vote;
    this.dirty = true;
  }

  private append(entry: LogEntry) {
    this.log.push(entry);
    this.dirty = true;
  }

  private termAt(index: number) {
    return this.log[index - 1]?.term ?? 0;
  }

  private persistent(): PersistentState {
    return { currentTerm: this.term, votedFor: this.vote, log: this.log };
  }

  private send(peer: string, message: Message) {
    this.outbox.push({ effect: 'send', peer, message });
  }

  private drain() {
    if (this.dirty) this.outbox.push({ effect: 'store', state: this.persistent() });
    this.dirty = false;
    return this.outbox.splice(0);
  }
}

export const create: CreateRaft = (options) => new Server(options);
