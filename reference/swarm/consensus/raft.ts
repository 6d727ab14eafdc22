/**
 * Raft for the swarm simulator: Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", 2014,
 * figure 2 and sections 5.2 to 5.4. Fewer than half of the agents may crash. It trusts every message, so it tolerates
 * no Byzantine agent.
 *
 * Each new leader appends its request to the log. The decision is the first committed entry. Agent 0 starts as the
 * elected leader of term 1. Snapshots and changes of membership are left out.
 */
import type { AgentNumber } from '#contracts/swarm.ts';
import { HEADER_BYTES, type Algorithm, type Replica, type ReplicaContext } from './algorithm.ts';
import { requestBytes, type ClientRequest } from './signing.ts';

interface Entry {
  readonly term: number;
  readonly request: ClientRequest;
}

/** The end of a log, or of a part of it. The first entry has the index 1. */
interface Position {
  readonly index: number;
  readonly term: number;
}

interface Append {
  readonly type: 'append';
  readonly previous: Position;
  readonly entries: readonly Entry[];
  readonly commitIndex: number;
}

type RaftMessage = { readonly term: number } & (
  | Append
  /** The follower needs the entries after `index` next. */
  | { readonly type: 'append-reply'; readonly isAccepted: boolean; readonly index: number }
  | { readonly type: 'request-vote'; readonly last: Position }
  | { readonly type: 'vote'; readonly isGranted: boolean }
);

interface Disk {
  term: number;
  votedFor: AgentNumber | undefined;
  readonly log: Entry[];
}

/** The rules that protect a decision when the leader changes. A canary (a planted bug) replaces one of them. */
export interface RaftRules {
  /** The election restriction (5.4.1): whether a voter may elect a candidate whose log ends there. */
  isUpToDate(candidate: Position, voter: Position): boolean;
}

/** The rules of the paper. */
const RAFT_RULES: RaftRules = {
  isUpToDate: (candidate, voter) =>
    candidate.term === voter.term ? candidate.index >= voter.index : candidate.term > voter.term,
};

const HEARTBEATS_PER_TIMEOUT = 4;
const NUMBER_BYTES = 4;

const start = (
  rules: RaftRules,
  context: ReplicaContext<RaftMessage>,
  saved: Disk | undefined,
): Replica<RaftMessage, Disk> => {
  const { self, votesMin, timeoutRounds } = context;
  const disk: Disk = saved ?? { term: 1, votedFor: 0, log: [] };
  const { log } = disk;
  let role: 'follower' | 'candidate' | 'leader' = 'follower';
  let commitIndex = 0;
  /** The rounds until the next election or, for a leader, until the next heartbeat. */
  let roundsLeft = 0;
  /** The voters of a candidate or, for a leader, the agents that have stored its whole log. */
  let supporters = new Set<AgentNumber>();
  /** The index after which each follower needs entries. Only a leader uses it. */
  let sentAfter: number[] = [];

  const positionAt = (index: number): Position => ({ index, term: log[index - 1]?.term ?? 0 });

  /** Time-outs are random, so that one candidate is usually first (5.2). */
  const resetTimer = (): void => {
    roundsLeft = timeoutRounds + context.random(timeoutRounds);
  };

  const commit = (index: number): void => {
    if (index <= commitIndex) return;
    commitIndex = index;
    context.decide(log[0]!.request);
  };

  const replicate = (to: AgentNumber): void => {
    const previous = positionAt(sentAfter[to]!);
    const entries = log.slice(previous.index);
    context.send(to, { type: 'append', term: disk.term, previous, entries, commitIndex });
  };

  const lead = (): void => {
    role = 'leader';
    sentAfter = Array.from({ length: context.agents }, () => log.length);
    log.push({ term: disk.term, request: context.request });
    supporters = new Set([self]);
    roundsLeft = 0;
  };

  const campaign = (): void => {
    role = 'candidate';
    disk.term++;
    disk.votedFor = self;
    supporters = new Set();
    resetTimer();
    context.enter(disk.term);
    context.broadcast({ type: 'request-vote', term: disk.term, last: positionAt(log.length) });
  };

  const vote = (candidate: AgentNumber, last: Position): boolean => {
    if ((disk.votedFor ?? candidate) !== candidate) return false;
    if (!rules.isUpToDate(last, positionAt(log.length))) return false;
    disk.votedFor = candidate;
    resetTimer();
    return true;
  };

  /** Returns false if the log does not have the entry before the new ones (5.3). */
  const append = ({ previous, entries, commitIndex: committed }: Append): boolean => {
    role = 'follower';
    resetTimer();
    if (previous.index < 0 || previous.index > log.length) return false;
    if (positionAt(previous.index).term !== previous.term) return false;
    for (const [offset, entry] of entries.entries()) {
      const at = previous.index + offset;
      if (log[at]?.term !== entry.term) log.splice(at, Infinity, entry);
    }
    commit(Math.min(committed, previous.index + entries.length));
    return true;
  };

  /** A leader counts copies only for an entry of its own term (5.4.2). Here that is its last entry. */
  const countCopy = (follower: AgentNumber): void => {
    if (supporters.add(follower).size < votesMin || commitIndex === log.length) return;
    commit(log.length);
    roundsLeft = 0;
  };

  if (saved === undefined && self === 0) lead();
  else resetTimer();

  return {
    disk,
    tick() {
      if (roundsLeft-- > 0) return;
      if (role !== 'leader') return campaign();
      roundsLeft = Math.floor(timeoutRounds / HEARTBEATS_PER_TIMEOUT);
      for (let to = 0; to < context.agents; to++) if (to !== self) replicate(to);
    },
    hear(from, message) {
      if (message.term > disk.term) {
        if (role === 'leader') resetTimer();
        [disk.term, disk.votedFor, role] = [message.term, undefined, 'follower'];
      }
      const { term } = disk;
      const isCurrent = message.term === term;
      switch (message.type) {
        case 'request-vote': {
          const isGranted = isCurrent && vote(from, message.last);
          return context.send(from, { type: 'vote', term, isGranted });
        }
        case 'vote':
          if (!isCurrent || role !== 'candidate' || !message.isGranted) return;
          if (supporters.add(from).size >= votesMin) lead();
          return;
        case 'append': {
          const isAccepted = isCurrent && append(message);
          const { previous, entries } = message;
          const index = Math.max(0, previous.index + (isAccepted ? entries.length : -1));
          return context.send(from, { type: 'append-reply', term, isAccepted, index });
        }
        case 'append-reply':
          if (!isCurrent || role !== 'leader') return;
          sentAfter[from] = Math.max(0, Math.min(message.index, log.length));
          if (!message.isAccepted) replicate(from);
          else if (message.index === log.length) countCopy(from);
      }
    },
  };
};

const bytesOf = (message: RaftMessage): number => {
  switch (message.type) {
    case 'append':
      return message.entries.reduce(
        (sum, { request }) => sum + NUMBER_BYTES + requestBytes(request),
        HEADER_BYTES + 3 * NUMBER_BYTES,
      );
    case 'append-reply':
      return HEADER_BYTES + 1 + NUMBER_BYTES;
    case 'request-vote':
      return HEADER_BYTES + 2 * NUMBER_BYTES;
    case 'vote':
      return HEADER_BYTES + 1;
  }
};

/** Makes Raft, by default with the rules of the paper. */
export const createRaft = (rules: RaftRules = RAFT_RULES): Algorithm<RaftMessage, Disk> => ({
  start: (context, saved) => start(rules, context, saved),
  bytesOf,
  // Raft signs nothing.
  resign: (_context, message) => message,
});
