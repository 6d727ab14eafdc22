// ReadIndex (section 6.4 of Ongaro's dissertation): a read does not go through the log. A leader that has committed its
// no-op begins a new round of requests, and answers when a majority has replied to that round or a later one.
import type {
  AppendEntries,
  AppendEntriesReply,
  RequestVote,
  RequestVoteReply,
} from '#contracts/raft.ts';
import type {
  Command,
  CreateRaft,
  Effect,
  LogEntry,
  Message,
  PersistentState,
  Role,
  ServerId,
} from '#contracts/raft.ts';

type Round = { readonly round?: number };
/** The service hands a read to `propose`, with the function that answers it. */
type Read = { readonly run?: () => Effect[] };

const send = (peer: ServerId, message: Message): Effect => ({ effect: 'send', peer, message });
const later = (delayMs: number, timer: 'election' | 'heartbeat'): Effect => ({
  effect: 'schedule',
  timer,
  delayMs,
});

export const create: CreateRaft = ({ self, peers, random, settings }) => {
  let currentTerm = 0;
  let votedFor: ServerId | null = null;
  let log: LogEntry[] = [];
  let role: Role = 'follower';
  let commitIndex = 0;
  let lastApplied = 0;
  const votes = new Set<ServerId>();
  const nextIndex = new Map<ServerId, number>();
  const matchIndex = new Map<ServerId, number>();
  const quorum = Math.floor((peers.length + 1) / 2) + 1;

  let round = 0;
  let reads: { round: number; acks: Set<ServerId>; run: () => Effect[] }[] = [];
  const store = (): Effect => ({
    effect: 'store',
    state: { currentTerm, votedFor, log: [...log] },
  });
  const termAt = (index: number): number => log[index - 1]?.term ?? 0;
  const arm = (): Effect => {
    const { electionTimeoutMinMs: low, electionTimeoutMaxMs: high } = settings;
    return later(low + random() * (high - low), 'election');
  };
  const start = (stored: PersistentState): Effect[] => {
    currentTerm = stored.currentTerm;
    votedFor = stored.votedFor;
    log = [...stored.log];
    return [arm()];
  };
  const observeTerm = (term: number): Effect[] => {
    if (term <= currentTerm) return [];
    const led = role === 'leader';
    currentTerm = term;
    reads = [];
    votedFor = null;
    role = 'follower';
    return led ? [store(), arm()] : [store()];
  };
  const onElectionTimeout = (): Effect[] => {
    if (role === 'leader') return [];
    role = 'candidate';
    currentTerm += 1;
    votedFor = self;
    votes.clear();
    votes.add(self);
    const ask: Message = {
      type: 'RequestVote',
      term: currentTerm,
      candidateId: self,
      lastLogIndex: log.length,
      lastLogTerm: termAt(log.length),
    };
    return [store(), arm(), ...peers.map((peer) => send(peer, ask))];
  };
  const onRequestVote = (from: ServerId, m: RequestVote): Effect[] => {
    const mine = termAt(log.length);
    const fresh = m.lastLogTerm > mine || (m.lastLogTerm === mine && m.lastLogIndex >= log.length);
    const voteGranted = m.term === currentTerm && (votedFor === null || votedFor === from) && fresh;
    const reply = send(from, { type: 'RequestVoteReply', term: currentTerm, voteGranted });
    if (!voteGranted) return [reply];
    votedFor = from;
    return [store(), arm(), reply];
  };
  const onRequestVoteReply = (from: ServerId, m: RequestVoteReply): Effect[] => {
    if (role !== 'candidate' || m.term !== currentTerm || !m.voteGranted) return [];
    votes.add(from);
    if (votes.size < quorum) return [];
    role = 'leader';
    for (const peer of peers) {
      nextIndex.set(peer, log.length + 1);
      matchIndex.set(peer, 0);
    }
    log.push({ term: currentTerm, command: null });
    return [store(), ...onHeartbeatTimeout()];
  };
  const onHeartbeatTimeout = (): Effect[] =>
    role === 'leader' ? [...peers.map(replicate), later(settings.heartbeatMs, 'heartbeat')] : [];
  const onAppendEntries = (from: ServerId, m: AppendEntries & Round): Effect[] => {
    const no = (conflictIndex: number) =>
      send(from, {
        type: 'AppendEntriesReply',
        term: currentTerm,
        success: false,
        matchIndex: 0,
        conflictIndex,
        round: m.term === currentTerm ? m.round : 0,
      } as Message);
    if (m.term < currentTerm) return [no(1)];
    role = 'follower';
    if (m.prevLogIndex > log.length) return [arm(), no(log.length + 1)];
    if (termAt(m.prevLogIndex) !== m.prevLogTerm)
      return [arm(), no(log.findIndex((entry) => entry.term === termAt(m.prevLogIndex)) + 1)];
    let changed = false;
    m.entries.forEach((entry, offset) => {
      const index = m.prevLogIndex + 1 + offset;
      if (termAt(index) === entry.term) return;
      log = [...log.slice(0, index - 1), entry];
      changed = true;
    });
    const last = m.prevLogIndex + m.entries.length;
    commitIndex = Math.max(commitIndex, Math.min(m.leaderCommit, last));
    const yes = send(from, {
      type: 'AppendEntriesReply',
      term: currentTerm,
      success: true,
      matchIndex: last,
      round: m.round,
    } as Message);
    return [...(changed ? [store()] : []), arm(), yes, ...applyCommitted()];
  };
  const propose = (command: Command & Read): Effect[] => {
    if (role !== 'leader') return [];
    const { run } = command;
    if (run) {
      if (termAt(commitIndex) !== currentTerm) return [];
      reads.push({ round: ++round, acks: new Set([self]), run });
      return peers.map(replicate);
    }
    log.push({ term: currentTerm, command });
    return [store(), ...peers.map(replicate)];
  };
  const replicate = (peer: ServerId): Effect => {
    const prevLogIndex = nextIndex.get(peer)! - 1;
    const entries = log.slice(prevLogIndex);
    return send(peer, {
      type: 'AppendEntries',
      term: currentTerm,
      leaderId: self,
      prevLogIndex,
      prevLogTerm: termAt(prevLogIndex),
      entries,
      leaderCommit: commitIndex,
      round,
    } as Message);
  };
  const onAppendEntriesReply = (from: ServerId, m: AppendEntriesReply): Effect[] => {
    if (role !== 'leader' || m.term !== currentTerm) return [];
    if (!m.success) {
      nextIndex.set(
        from,
        Math.max(matchIndex.get(from)! + 1, Math.min(nextIndex.get(from)!, m.conflictIndex ?? 1)),
      );
      return [replicate(from)];
    }
    matchIndex.set(from, Math.max(matchIndex.get(from)!, m.matchIndex));
    nextIndex.set(from, matchIndex.get(from)! + 1);
    advanceCommitIndex();
    return applyCommitted();
  };
  const advanceCommitIndex = (): void => {
    const n = [log.length, ...matchIndex.values()].sort((a, b) => b - a)[quorum - 1]!;
    if (n > commitIndex && termAt(n) === currentTerm) commitIndex = n;
  };
  const applyCommitted = (): Effect[] => {
    const out: Effect[] = [];
    while (lastApplied < commitIndex)
      out.push({ effect: 'apply', index: ++lastApplied, command: log[lastApplied - 1]!.command });
    return out;
  };
  const handle = (from: ServerId, message: Message & Round): Effect[] => {
    if (message.type === 'RequestVote') return onRequestVote(from, message);
    if (message.type === 'RequestVoteReply') return onRequestVoteReply(from, message);
    if (message.type === 'AppendEntries') return onAppendEntries(from, message);
    const out: Effect[] = [];
    if (role === 'leader' && message.term === currentTerm) {
      for (const read of reads) if (message.round! >= read.round) read.acks.add(from);
      for (const read of reads) if (read.acks.size >= quorum) out.push(...read.run());
      reads = reads.filter((read) => read.acks.size < quorum);
    }
    return [...out, ...onAppendEntriesReply(from, message)];
  };
  return {
    start,
    propose,
    elapsed: (timer) => (timer === 'election' ? onElectionTimeout() : onHeartbeatTimeout()),
    receive: (from, message) => [...observeTerm(message.term), ...handle(from, message)],
    status: () => ({ role, currentTerm, votedFor, log, commitIndex }),
  };
};
