// Raft in the style of the TLA+ specification: a record of variables and named actions. A message holds at most one
// entry, and leaderCommit is capped at that entry. The leader sends and commits only on its beat, four times per
// heartbeatMs. The election timer runs in every role. This Raft is slow: one entry, or one step back, per round trip.
// Unlike in the specification, commitIndex and matchIndex never fall, and a refusal says which index it refuses.
import type {
  AppendEntries,
  AppendEntriesReply,
  CreateRaft,
  Effect,
  LogEntry,
  Message,
  RequestVote,
  RequestVoteReply,
  Role,
} from '#contracts/raft.ts';

export const create: CreateRaft = ({ self, peers, random, settings }) => {
  const forAll = (value: number) => Object.fromEntries(peers.map((j) => [j, value]));
  const v = {
    currentTerm: 0,
    votedFor: null as string | null,
    log: [] as readonly LogEntry[],
    state: 'follower' as Role,
    commitIndex: 0,
    votesGranted: [] as string[],
    nextIndex: forAll(1),
    matchIndex: forAll(0),
  };
  const isQuorum = (servers: string[]) => servers.length * 2 > peers.length + 1;
  const termAt = (index: number) => v.log[index - 1]?.term ?? 0;
  const durable = () => ({ currentTerm: v.currentTerm, votedFor: v.votedFor, log: v.log });
  const send = (peer: string, message: Message): Effect => ({ effect: 'send', peer, message });
  const { electionTimeoutMinMs: min, electionTimeoutMaxMs: max } = settings;
  const arm = (): Effect => ({
    effect: 'schedule',
    timer: 'Timeout',
    delayMs: Math.round(min + random() * (max - min)),
  });

  function timeout(): Effect[] {
    if (v.state === 'leader') return [arm()];
    v.state = 'candidate';
    v.currentTerm += 1;
    v.votedFor = self;
    v.votesGranted = [self];
    const last = { lastLogIndex: v.log.length, lastLogTerm: termAt(v.log.length) };
    return [
      arm(),
      ...peers.map((j) =>
        send(j, { type: 'RequestVote', term: v.currentTerm, candidateId: self, ...last }),
      ),
    ];
  }

  function appendEntries(j: string): Effect {
    const prevLogIndex = v.nextIndex[j]! - 1;
    const lastEntry = Math.min(v.log.length, prevLogIndex + 1);
    return send(j, {
      type: 'AppendEntries',
      term: v.currentTerm,
      leaderId: self,
      prevLogIndex,
      prevLogTerm: termAt(prevLogIndex),
      entries: v.log.slice(prevLogIndex, lastEntry),
      leaderCommit: Math.min(v.commitIndex, lastEntry),
    });
  }

  function advanceCommitIndex() {
    const agree = (index: number) => [self, ...peers.filter((j) => v.matchIndex[j]! >= index)];
    let index = v.commitIndex;
    while (index < v.log.length && isQuorum(agree(index + 1))) index += 1;
    if (termAt(index) === v.currentTerm) v.commitIndex = index;
  }

  function beat(): Effect[] {
    if (v.state !== 'leader') return [];
    advanceCommitIndex();
    return [
      ...peers.map(appendEntries),
      { effect: 'schedule', timer: 'Beat', delayMs: Math.ceil(settings.heartbeatMs / 4) },
    ];
  }

  function handleRequestVoteRequest(j: string, m: RequestVote): Effect[] {
    const lastTerm = termAt(v.log.length);
    const logOk =
      m.lastLogTerm > lastTerm || (m.lastLogTerm === lastTerm && m.lastLogIndex >= v.log.length);
    const grant = m.term === v.currentTerm && logOk && [null, j].includes(v.votedFor);
    if (grant) v.votedFor = j;
    const reply = send(j, { type: 'RequestVoteReply', term: v.currentTerm, voteGranted: grant });
    return grant ? [reply, arm()] : [reply];
  }

  function handleRequestVoteResponse(j: string, m: RequestVoteReply): Effect[] {
    if (m.voteGranted && !v.votesGranted.includes(j)) v.votesGranted.push(j);
    if (v.state !== 'candidate' || !isQuorum(v.votesGranted)) return [];
    v.state = 'leader';
    v.nextIndex = forAll(v.log.length + 1);
    v.matchIndex = forAll(0);
    return beat();
  }

  function handleAppendEntriesRequest(j: string, m: AppendEntries): Effect[] {
    const reply = {
      type: 'AppendEntriesReply',
      term: v.currentTerm,
      success: false,
      matchIndex: 0,
    } as const;
    if (m.term < v.currentTerm) return [send(j, reply)];
    v.state = 'follower';
    const logOk = m.prevLogIndex <= v.log.length && termAt(m.prevLogIndex) === m.prevLogTerm;
    if (!logOk)
      return [
        arm(),
        send(j, { ...reply, conflictIndex: Math.min(m.prevLogIndex, v.log.length + 1) }),
      ];
    let index = m.prevLogIndex;
    for (const entry of m.entries) {
      index += 1;
      if (termAt(index) !== entry.term) v.log = [...v.log.slice(0, index - 1), entry];
    }
    v.commitIndex = Math.max(v.commitIndex, Math.min(m.leaderCommit, index));
    return [arm(), send(j, { ...reply, success: true, matchIndex: index })];
  }

  function handleAppendEntriesResponse(j: string, m: AppendEntriesReply): Effect[] {
    if (m.success) {
      v.matchIndex[j] = Math.max(v.matchIndex[j]!, m.matchIndex);
      v.nextIndex[j] = v.matchIndex[j] + 1;
    } else {
      const next = v.nextIndex[j]!;
      v.nextIndex[j] = Math.max(v.matchIndex[j]! + 1, Math.min(next, m.conflictIndex ?? next - 1));
    }
    return [];
  }

  function receive(j: string, m: Message): Effect[] {
    if (m.term > v.currentTerm)
      Object.assign(v, { currentTerm: m.term, state: 'follower', votedFor: null });
    if (m.type === 'RequestVote') return handleRequestVoteRequest(j, m);
    if (m.type === 'AppendEntries') return handleAppendEntriesRequest(j, m);
    if (m.term < v.currentTerm) return [];
    return m.type === 'RequestVoteReply'
      ? handleRequestVoteResponse(j, m)
      : handleAppendEntriesResponse(j, m);
  }

  /** Takes one action, and derives `store` and `apply` from what it changed. */
  function step(action: () => Effect[]): Effect[] {
    const old = { ...v };
    const effects = action();
    if (old.currentTerm !== v.currentTerm || old.votedFor !== v.votedFor || old.log !== v.log) {
      effects.unshift({ effect: 'store', state: durable() });
    }
    v.log.slice(old.commitIndex, v.commitIndex).forEach(({ command }, i) => {
      effects.push({ effect: 'apply', index: old.commitIndex + i + 1, command });
    });
    return effects;
  }

  return {
    start({ currentTerm, votedFor, log }) {
      Object.assign(v, { currentTerm, votedFor, log });
      return [arm()];
    },
    elapsed: (timer) => step(timer === 'Beat' ? beat : timeout),
    receive: (j, m) => step(() => receive(j, m)),
    propose: (command) =>
      step(() => {
        if (v.state === 'leader') v.log = [...v.log, { term: v.currentTerm, command }];
        return [];
      }),
    status: () => ({ ...durable(), role: v.state, commitIndex: v.commitIndex }),
  };
};
