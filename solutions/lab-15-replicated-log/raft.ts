/** The Raft of lab 15: figure 2 of the paper, and a leader that goes back a whole term after a refusal. */
import type {
  AppendEntries,
  AppendEntriesReply,
  RequestVote,
  RequestVoteReply,
} from '#contracts/raft.ts';
import type { Command, CreateRaft, Effect, LogEntry, Message } from '#contracts/raft.ts';
import type { PersistentState, Role, ServerId } from '#contracts/raft.ts';

const send = (peer: ServerId, message: Message): Effect => ({ effect: 'send', peer, message });
/** Sets a timer, which runs out once. Setting it again replaces its old time. It cannot be cancelled. */
const later = (delayMs: number, timer: 'election' | 'heartbeat'): Effect => ({
  effect: 'schedule',
  timer,
  delayMs,
});

/** Bounds the size of a message. */
const ENTRIES_MAX = 16;

export const create: CreateRaft = ({ self, peers, random, settings }) => {
  let currentTerm = 0;
  let votedFor: ServerId | null = null;
  /** Indexes begin at 1, as in the paper: the entry with index `i` is `log[i - 1]`. */
  let log: LogEntry[] = [];
  let role: Role = 'follower';
  let commitIndex = 0;

  /** Stores the three variables as they are at this call. */
  const store = (): Effect => ({
    effect: 'store',
    state: { currentTerm, votedFor, log: [...log] },
  });
  /** The term of the entry with this index, or 0 if there is none. */
  const termAt = (index: number): number => log[index - 1]?.term ?? 0;

  // --- Step 1: election ---------------------------------------------------------------------------

  let votes = new Set<ServerId>();
  const isMajority = (count: number): boolean => 2 * count > peers.length + 1;

  const restartElectionTimer = (): Effect => {
    const { electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs } = settings;
    return later(minMs + random() * (maxMs - minMs), 'election');
  };

  const start = (stored: PersistentState): Effect[] => {
    currentTerm = stored.currentTerm;
    votedFor = stored.votedFor;
    log = [...stored.log];
    return [restartElectionTimer()];
  };

  const observeTerm = (term: number): Effect[] => {
    if (term <= currentTerm) return [];
    const wasLeader = role === 'leader';
    currentTerm = term;
    votedFor = null;
    role = 'follower';
    return wasLeader ? [store(), restartElectionTimer()] : [store()];
  };

  const onElectionTimeout = (): Effect[] => {
    if (role === 'leader') return [];
    role = 'candidate';
    currentTerm += 1;
    votedFor = self;
    votes = new Set([self]);
    const request: RequestVote = {
      type: 'RequestVote',
      term: currentTerm,
      candidateId: self,
      lastLogIndex: log.length,
      lastLogTerm: termAt(log.length),
    };
    return [store(), restartElectionTimer(), ...peers.map((peer) => send(peer, request))];
  };

  const onRequestVote = (from: ServerId, request: RequestVote): Effect[] => {
    const reply = (voteGranted: boolean) =>
      send(from, { type: 'RequestVoteReply', term: currentTerm, voteGranted });
    const { lastLogTerm, lastLogIndex } = request;
    const ownTerm = termAt(log.length);
    const isUpToDate = lastLogTerm === ownTerm ? lastLogIndex >= log.length : lastLogTerm > ownTerm;
    const isFree = votedFor === null || votedFor === from;
    if (request.term < currentTerm || !isFree || !isUpToDate) return [reply(false)];
    votedFor = from;
    return [store(), restartElectionTimer(), reply(true)];
  };

  const onRequestVoteReply = (from: ServerId, reply: RequestVoteReply): Effect[] => {
    if (role !== 'candidate' || reply.term !== currentTerm || !reply.voteGranted) return [];
    votes.add(from);
    if (!isMajority(votes.size)) return [];
    role = 'leader';
    for (const peer of peers) {
      nextIndex.set(peer, log.length + 1);
      matchIndex.set(peer, 0);
    }
    return onHeartbeatTimeout();
  };

  const onHeartbeatTimeout = (): Effect[] => {
    if (role !== 'leader') return [];
    return [...peers.map(replicate), later(settings.heartbeatMs, 'heartbeat')];
  };

  const onAppendEntries = (from: ServerId, request: AppendEntries): Effect[] => {
    const { prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
    const refusal: AppendEntriesReply = {
      type: 'AppendEntriesReply',
      term: currentTerm,
      success: false,
      matchIndex: 0,
    };
    if (request.term < currentTerm) return [send(from, refusal)];
    role = 'follower';
    const effects = [restartElectionTimer()];
    if (termAt(prevLogIndex) !== prevLogTerm) {
      const first = log.findIndex(({ term }) => term === termAt(prevLogIndex));
      const conflictIndex = (first < 0 ? log.length : first) + 1;
      return [...effects, send(from, { ...refusal, conflictIndex })];
    }
    // A late request has nothing new, and must not cut off what came after it.
    if (entries.some(({ term }, offset) => termAt(prevLogIndex + 1 + offset) !== term)) {
      log = [...log.slice(0, prevLogIndex), ...entries];
      effects.push(store());
    }
    const matched = prevLogIndex + entries.length;
    commitIndex = Math.max(commitIndex, Math.min(leaderCommit, matched));
    effects.push(...applyCommitted());
    return [...effects, send(from, { ...refusal, success: true, matchIndex: matched })];
  };

  // --- Step 2: replication ------------------------------------------------------------------------

  /** For each follower, a leader's guess: the first entry that it still needs. */
  const nextIndex = new Map<ServerId, number>();
  /** For each follower, a leader's knowledge: up to here the logs are equal, as a reply of this term has proved. */
  const matchIndex = new Map<ServerId, number>();

  const propose = (command: Command): Effect[] => {
    if (role !== 'leader') return [];
    log.push({ term: currentTerm, command });
    return [store(), ...peers.map(replicate)];
  };

  const replicate = (peer: ServerId): Effect => {
    const prevLogIndex = nextIndex.get(peer)! - 1;
    return send(peer, {
      type: 'AppendEntries',
      term: currentTerm,
      leaderId: self,
      prevLogIndex,
      prevLogTerm: termAt(prevLogIndex),
      entries: log.slice(prevLogIndex, prevLogIndex + ENTRIES_MAX),
      leaderCommit: commitIndex,
    });
  };

  const onAppendEntriesReply = (from: ServerId, reply: AppendEntriesReply): Effect[] => {
    if (role !== 'leader' || reply.term !== currentTerm) return [];
    if (!reply.success) {
      nextIndex.set(from, Math.max(reply.conflictIndex ?? 1, matchIndex.get(from)! + 1));
      return [replicate(from)];
    }
    if (reply.matchIndex <= matchIndex.get(from)!) return [];
    matchIndex.set(from, reply.matchIndex);
    nextIndex.set(from, reply.matchIndex + 1);
    advanceCommitIndex();
    return [...applyCommitted(), ...(reply.matchIndex < log.length ? [replicate(from)] : [])];
  };

  // --- Step 3: commitment -------------------------------------------------------------------------

  let lastApplied = 0;

  const advanceCommitIndex = (): void => {
    for (let index = commitIndex + 1; index <= log.length; index++) {
      const replicas = 1 + peers.filter((peer) => matchIndex.get(peer)! >= index).length;
      if (isMajority(replicas) && termAt(index) === currentTerm) commitIndex = index;
    }
  };

  const applyCommitted = (): Effect[] => {
    const effects: Effect[] = [];
    for (const { command } of log.slice(lastApplied, commitIndex)) {
      lastApplied += 1;
      effects.push({ effect: 'apply', index: lastApplied, command });
    }
    return effects;
  };

  // --- Given --------------------------------------------------------------------------------------

  const handle = (from: ServerId, message: Message): Effect[] => {
    if (message.type === 'RequestVote') return onRequestVote(from, message);
    if (message.type === 'RequestVoteReply') return onRequestVoteReply(from, message);
    if (message.type === 'AppendEntries') return onAppendEntries(from, message);
    return onAppendEntriesReply(from, message);
  };

  return {
    start,
    propose,
    elapsed: (timer) => (timer === 'election' ? onElectionTimeout() : onHeartbeatTimeout()),
    receive: (from, message) => [...observeTerm(message.term), ...handle(from, message)],
    status: () => ({ role, currentTerm, votedFor, log, commitIndex }),
  };
};
