/**
 * The Raft consensus algorithm, without snapshots and without changes of membership. Sections (§) and figures are those
 * of Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm" (extended version).
 *
 * Handlers change the state and queue messages. `turn` then commits, stores and applies whatever has become due, so
 * that no handler can forget these steps.
 */
import type {
  AppendEntries,
  AppendEntriesReply,
  CreateRaft,
  Effect,
  Message,
  PersistentState,
  RequestVote,
  Role,
  ServerId,
} from '#contracts/raft.ts';
import { conflictAt, isUpToDate, merged, nextAfter, termAt } from './log.ts';

/** The maximum number of entries in one `AppendEntries`. It bounds the size of a message. */
const ENTRIES_MAX = 32;

/** A leader's view of one follower: a guess of the next entry to send, and the last entry known to match. */
interface Progress {
  nextIndex: number;
  matchIndex: number;
}

/** Makes the consensus module of one server. */
export const create: CreateRaft = ({ self, peers, random, settings }) => {
  const majority = Math.floor((peers.length + 1) / 2) + 1;
  /** The persistent state. Each change must replace the object, because `turn` stores it only if it is a new one. */
  let state: PersistentState = { currentTerm: 0, votedFor: null, log: [] };
  let role: Role = 'follower';
  let commitIndex = 0;
  let lastApplied = 0;
  const votes = new Set<ServerId>();
  const followers = new Map<ServerId, Progress>();
  const queued: Effect[] = [];

  const send = (peer: ServerId, message: Message): void => {
    queued.push({ effect: 'send', peer, message });
  };

  /** Restarts the timer. One timer serves all roles, so that no timer is left over from an earlier role. */
  const restartTimer = (): void => {
    const { heartbeatMs, electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs } = settings;
    const delayMs = role === 'leader' ? heartbeatMs : minMs + random() * (maxMs - minMs);
    queued.push({ effect: 'schedule', timer: 'timeout', delayMs });
  };

  // --- Election (§5.2) ----------------------------------------------------------------------------

  const enterTerm = (currentTerm: number): void => {
    const wasLeader = role === 'leader';
    state = { ...state, currentTerm, votedFor: null };
    role = 'follower';
    if (wasLeader) restartTimer();
  };

  const campaign = (): void => {
    state = { ...state, currentTerm: state.currentTerm + 1, votedFor: self };
    role = 'candidate';
    restartTimer();
    const { currentTerm: term, log } = state;
    const last = { lastLogIndex: log.length, lastLogTerm: termAt(log, log.length) };
    for (const peer of peers) send(peer, { type: 'RequestVote', term, candidateId: self, ...last });
    votes.clear();
    countVote(self);
  };

  const vote = (request: RequestVote): Message => {
    const { currentTerm: term, votedFor, log } = state;
    const isFree = votedFor === null || votedFor === request.candidateId;
    const voteGranted = request.term === term && isFree && isUpToDate(request, log);
    if (voteGranted) {
      state = { ...state, votedFor: request.candidateId };
      restartTimer();
    }
    return { type: 'RequestVoteReply', term, voteGranted };
  };

  const countVote = (voter: ServerId): void => {
    if (votes.add(voter).size < majority) return;
    role = 'leader';
    for (const peer of peers)
      followers.set(peer, { nextIndex: state.log.length + 1, matchIndex: 0 });
    broadcast();
  };

  // --- Replication (§5.3) -------------------------------------------------------------------------

  const replicate = (peer: ServerId): void => {
    const prevLogIndex = followers.get(peer)!.nextIndex - 1;
    send(peer, {
      type: 'AppendEntries',
      term: state.currentTerm,
      leaderId: self,
      prevLogIndex,
      prevLogTerm: termAt(state.log, prevLogIndex),
      entries: state.log.slice(prevLogIndex, prevLogIndex + ENTRIES_MAX),
      leaderCommit: commitIndex,
    });
  };

  const broadcast = (): void => {
    for (const peer of peers) replicate(peer);
    restartTimer();
  };

  const follow = (request: AppendEntries): Message => {
    const { prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
    const term = state.currentTerm;
    const refusal = { type: 'AppendEntriesReply', term, success: false, matchIndex: 0 } as const;
    if (request.term < term) return refusal;
    role = 'follower';
    restartTimer();
    if (termAt(state.log, prevLogIndex) !== prevLogTerm) {
      return { ...refusal, ...conflictAt(state.log, prevLogIndex) };
    }
    const log = merged(state.log, request);
    if (log !== state.log) state = { ...state, log };
    const matchIndex = prevLogIndex + entries.length;
    commitIndex = Math.max(commitIndex, Math.min(leaderCommit, matchIndex));
    return { type: 'AppendEntriesReply', term, success: true, matchIndex };
  };

  /** Updates a follower's progress. A late or duplicated reply changes no index, and so causes no further message. */
  const track = (peer: ServerId, reply: AppendEntriesReply): void => {
    const progress = followers.get(peer)!;
    const before = progress.nextIndex;
    if (reply.success) progress.matchIndex = Math.max(progress.matchIndex, reply.matchIndex);
    const guess = reply.success
      ? progress.matchIndex + 1
      : Math.min(before, nextAfter(state.log, reply));
    progress.nextIndex = Math.max(guess, progress.matchIndex + 1);
    if (progress.nextIndex !== before && progress.nextIndex <= state.log.length) replicate(peer);
  };

  // --- Commitment (§5.4) --------------------------------------------------------------------------

  /** Advances `commitIndex`. Replicas are counted only for an entry of the current term: figure 8 shows why. */
  const commit = (): void => {
    const matches = [state.log.length, ...peers.map((peer) => followers.get(peer)!.matchIndex)];
    const index = matches.sort((left, right) => right - left)[majority - 1]!;
    if (termAt(state.log, index) === state.currentTerm) commitIndex = index;
  };

  const turn = (handle: () => void): readonly Effect[] => {
    const before = state;
    handle();
    if (state !== before) queued.unshift({ effect: 'store', state });
    if (role === 'leader') commit();
    for (const { command } of state.log.slice(lastApplied, commitIndex)) {
      queued.push({ effect: 'apply', index: ++lastApplied, command });
    }
    return queued.splice(0);
  };

  const receive = (from: ServerId, message: Message): void => {
    if (message.term > state.currentTerm) enterTerm(message.term);
    const isCurrent = message.term === state.currentTerm;
    switch (message.type) {
      case 'RequestVote':
        send(from, vote(message));
        break;
      case 'AppendEntries':
        send(from, follow(message));
        break;
      case 'RequestVoteReply':
        if (isCurrent && role === 'candidate' && message.voteGranted) countVote(from);
        break;
      case 'AppendEntriesReply':
        if (isCurrent && role === 'leader') track(from, message);
        break;
    }
  };

  return {
    start(stored) {
      state = stored;
      return turn(restartTimer);
    },
    elapsed: () => turn(role === 'leader' ? broadcast : campaign),
    receive: (from, message) => turn(() => receive(from, message)),
    propose: (command) =>
      turn(() => {
        if (role !== 'leader') return;
        state = { ...state, log: [...state.log, { term: state.currentTerm, command }] };
        broadcast();
      }),
    status: () => ({ ...state, role, commitIndex }),
  };
};
