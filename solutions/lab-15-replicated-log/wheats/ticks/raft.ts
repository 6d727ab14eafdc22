// One periodic timer and counters, as in etcd. A leader that hears from no majority for an election timeout steps down
// within its term. A server that believes in a live leader ignores RequestVote, term and all (§6). Heartbeats are empty
// and anchored at matchIndex, so they always match; their replies prompt the sending of entries. The election timeout
// is drawn once per change of term or role. A candidate that a majority refuses gives up. A new leader adds a no-op.
import type {
  AppendEntries,
  AppendEntriesReply,
  Command,
  CreateRaft,
  Effect,
  Message,
  PersistentState,
  RequestVote,
  Role,
} from '#contracts/raft.ts';

const MAX_ENTRIES = 16;

export const create: CreateRaft = ({ self, peers, random, settings }) => {
  const { heartbeatMs, electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs } = settings;
  const tickMs = Math.max(1, Math.floor(Math.min(heartbeatMs / 2, (maxMs - minMs) / 15)));
  const heartbeatTicks = Math.floor(heartbeatMs / tickMs);
  const leaseTicks = Math.floor(minMs / tickMs);
  const minTicks = Math.ceil(minMs / tickMs) + 1; // The first tick may come at once.
  const maxTicks = Math.floor(maxMs / tickMs);
  const quorum = ((peers.length + 1) >> 1) + 1;
  const nextTick: Effect = { effect: 'schedule', timer: 'tick', delayMs: tickMs };

  let hard: PersistentState = { currentTerm: 0, votedFor: null, log: [] };
  let saved = hard;
  let role: Role = 'follower';
  let lead: string | null = null;
  let commitIndex = 0;
  let applied = 0;
  let electionElapsed = 0;
  let heartbeatElapsed = 0;
  let timeoutTicks = 0;
  const ballots = new Map<string, boolean>();
  const progress = new Map<string, { match: number; next: number; paused: boolean }>();
  const active = new Set<string>();
  const mail: Effect[] = [];

  const last = () => hard.log.length;
  const termAt = (index: number) => (index === 0 ? 0 : (hard.log[index - 1]?.term ?? -1));
  const send = (peer: string, message: Message) =>
    void mail.push({ effect: 'send', peer, message });

  function become(next: Role) {
    if (role === 'leader' || next !== 'follower') electionElapsed = 0;
    role = next;
    lead = next === 'leader' ? self : null;
    timeoutTicks = minTicks + Math.floor(random() * (maxTicks - minTicks + 1));
  }

  function campaign() {
    become('candidate');
    hard = { ...hard, currentTerm: hard.currentTerm + 1, votedFor: self };
    ballots.clear();
    ballots.set(self, true);
    for (const peer of peers) {
      send(peer, {
        type: 'RequestVote',
        term: hard.currentTerm,
        candidateId: self,
        lastLogIndex: last(),
        lastLogTerm: termAt(last()),
      });
    }
  }

  function poll(from: string, granted: boolean) {
    if (!ballots.has(from)) ballots.set(from, granted);
    const ayes = [...ballots.values()].filter(Boolean).length;
    if (ballots.size - ayes >= quorum) become('follower');
    if (ayes < quorum) return;
    become('leader');
    heartbeatElapsed = 0;
    active.clear();
    for (const peer of peers) progress.set(peer, { match: 0, next: last() + 1, paused: false });
    append(null);
  }

  function append(command: Command | null) {
    hard = { ...hard, log: [...hard.log, { term: hard.currentTerm, command }] };
    peers.forEach(maybeSendEntries);
  }

  function sendAppend(peer: string, prevLogIndex: number, count: number) {
    send(peer, {
      type: 'AppendEntries',
      term: hard.currentTerm,
      leaderId: self,
      prevLogIndex,
      prevLogTerm: termAt(prevLogIndex),
      entries: hard.log.slice(prevLogIndex, prevLogIndex + count),
      leaderCommit: commitIndex,
    });
  }

  function maybeSendEntries(peer: string) {
    const p = progress.get(peer)!;
    if (p.paused || p.next > last()) return;
    p.paused = true;
    sendAppend(peer, p.next - 1, MAX_ENTRIES);
  }

  function tickLeader() {
    if (electionElapsed >= maxTicks) {
      if (active.size + 1 < quorum) return become('follower');
      electionElapsed = 0;
      active.clear();
    }
    if (++heartbeatElapsed < heartbeatTicks) return;
    heartbeatElapsed = 0;
    for (const [peer, p] of progress) {
      p.paused = false;
      sendAppend(peer, p.match, 0);
    }
  }

  function handleVote(from: string, m: RequestVote) {
    const fresh =
      m.lastLogTerm === termAt(last()) ? m.lastLogIndex >= last() : m.lastLogTerm > termAt(last());
    const free = hard.votedFor === from || (hard.votedFor === null && lead === null);
    const voteGranted = m.term === hard.currentTerm && free && fresh;
    if (voteGranted) {
      hard = { ...hard, votedFor: from };
      electionElapsed = 0;
    }
    send(from, { type: 'RequestVoteReply', term: hard.currentTerm, voteGranted });
  }

  function handleAppend(from: string, m: AppendEntries) {
    const reply = {
      type: 'AppendEntriesReply',
      term: hard.currentTerm,
      success: false,
      matchIndex: 0,
    } as const;
    if (m.term < hard.currentTerm) return send(from, reply);
    if (role !== 'follower') become('follower');
    lead = from;
    electionElapsed = 0;
    if (termAt(m.prevLogIndex) !== m.prevLogTerm) {
      let conflictIndex = Math.min(m.prevLogIndex, last() + 1);
      while (termAt(conflictIndex - 1) > m.prevLogTerm) conflictIndex--;
      return send(from, { ...reply, conflictIndex });
    }
    if (m.entries.some((entry, i) => entry.term !== termAt(m.prevLogIndex + i + 1))) {
      hard = { ...hard, log: hard.log.slice(0, m.prevLogIndex).concat(m.entries) };
    }
    const matchIndex = m.prevLogIndex + m.entries.length;
    commitIndex = Math.max(commitIndex, Math.min(m.leaderCommit, matchIndex));
    send(from, { ...reply, success: true, matchIndex });
  }

  function handleAppendReply(from: string, m: AppendEntriesReply) {
    const p = progress.get(from)!;
    const before = p.next;
    active.add(from);
    if (m.success) p.match = Math.max(p.match, m.matchIndex);
    else p.next = Math.min(p.next, m.conflictIndex ?? p.next - 1);
    p.next = Math.max(p.next, p.match + 1);
    if (p.next !== before) p.paused = false;
    const matches = [last(), ...[...progress.values()].map(({ match }) => match)].sort(
      (a, b) => a - b,
    );
    const agreed = matches[matches.length - quorum]!;
    if (agreed > commitIndex && termAt(agreed) === hard.currentTerm) commitIndex = agreed;
    maybeSendEntries(from);
  }

  function ready(): Effect[] {
    const effects: Effect[] = hard === saved ? [] : [{ effect: 'store', state: hard }];
    saved = hard;
    for (const { command } of hard.log.slice(applied, commitIndex))
      effects.push({ effect: 'apply', index: ++applied, command });
    return effects.concat(mail.splice(0));
  }

  return {
    start(stored) {
      hard = saved = stored;
      become('follower');
      return [nextTick];
    },
    elapsed() {
      electionElapsed++;
      if (role === 'leader') tickLeader();
      else if (electionElapsed >= timeoutTicks) campaign();
      return [...ready(), nextTick];
    },
    receive(from, m) {
      const leaderAlive = role === 'leader' || (lead !== null && electionElapsed < leaseTicks);
      if (m.type === 'RequestVote' && leaderAlive) return [];
      if (m.term > hard.currentTerm) {
        hard = { ...hard, currentTerm: m.term, votedFor: null };
        become('follower');
      }
      if (m.type === 'RequestVote') handleVote(from, m);
      else if (m.type === 'AppendEntries') handleAppend(from, m);
      else if (m.term === hard.currentTerm) {
        if (m.type === 'RequestVoteReply' && role === 'candidate') poll(from, m.voteGranted);
        if (m.type === 'AppendEntriesReply' && role === 'leader') handleAppendReply(from, m);
      }
      return ready();
    },
    propose(command) {
      if (role === 'leader') append(command);
      return ready();
    },
    status: () => ({ ...hard, role, commitIndex }),
  };
};
