/**
 * Tracks the state that a Raft server of lab 15 has promised to others, and so must still have after a restart: its
 * term, its vote, and the entries that count towards a majority. It may lose anything else.
 */
import type { Message } from '#contracts/raft.ts';
import { logText } from '../../raft-world/describe.ts';
import {
  commandOf,
  NO_OP,
  sharedLength,
  type Said,
  type State,
  type Stored,
} from '../../raft-world/run.ts';

export interface Promised extends Stored {
  /** What the server did last: `votes for s2 in term 1`. */
  readonly act: string;
  /** The function of the stub that should have stored it. */
  readonly symbol: string;
}

/** The three persistent variables: how each is shown, and what its loss can cause. */
export const VARIABLES = {
  vote: {
    text: ({ term, votedFor }: Stored): string => `currentTerm ${term}, votedFor ${votedFor}`,
    harm: 'it could vote twice in one term, and so elect a second leader',
  },
  term: {
    text: ({ term }: Stored): string => `currentTerm ${term}`,
    harm: 'it could obey the leader of an older term',
  },
  log: {
    text: ({ log }: Stored): string => `the log ${logText(log)}`,
    harm: 'its copy counts towards a majority, so a confirmed payment could be lost',
  },
};

/** Returns the first variable in which `held` has less than `promised`. A vote matters only during its term. */
export const lostOf = (promised: Stored, held: Stored): keyof typeof VARIABLES | undefined => {
  const { term, votedFor, log } = promised;
  if (votedFor !== null && held.term <= term && held.votedFor !== votedFor) return 'vote';
  if (held.term < term) return 'term';
  return sharedLength(log, held.log) < log.length ? 'log' : undefined;
};

/** One call of a server: its state before and after, and the messages that it sent. */
export interface Turn {
  readonly before: State;
  readonly after: State;
  readonly sent: readonly { readonly to: string; readonly said: Said }[];
}

export interface Promises {
  received(from: string, message: Message): void;
  /** Adds the promises of a turn. Returns the first one that `stored` does not keep. */
  unstored(turn: Turn, stored: Stored): Promised | undefined;
}

/**
 * Tracks the promises of one process. Its whole file at the start counts as promised, because the server may have
 * promised all of it before the restart.
 */
export const createPromises = (peers: readonly string[], file: Stored): Promises => {
  let { term, votedFor, log } = file;
  /** The highest `matchIndex`, by peer and term. */
  const matched = new Map<string, number>();
  const matchOf = (peer: string, inTerm: number): number => matched.get(`${peer} ${inTerm}`) ?? 0;
  const promise = (act: string, symbol: string): Promised => ({ term, votedFor, log, act, symbol });

  function* promisesOf({ before, after, sent }: Turn): Generator<Promised> {
    // A leader may replace entries. The checks of the lab judge whether such a change in memory is right.
    log = log.slice(0, sharedLength(log, after.log));
    if (after.term === term && after.votedFor !== null && after.votedFor !== votedFor)
      votedFor = null;
    yield promise('overwrites its file with an incomplete state', 'store');

    for (const { to, said } of sent) {
      if (said.type === 'other' || said.term !== after.term) continue;
      if (said.term > term) [term, votedFor] = [said.term, null];
      if (said.type === 'RequestVote') {
        votedFor = after.votedFor;
        yield promise(`asks for votes in term ${term}`, 'onElectionTimeout');
      }
      if (said.type === 'RequestVoteReply' && said.voteGranted) {
        votedFor = to;
        yield promise(`votes for ${to} in term ${term}`, 'onRequestVote');
      }
      yield promise(`sends a message of term ${term}`, 'observeTerm');
      if (said.type === 'AppendEntriesReply' && said.success && said.matchIndex > log.length) {
        log = after.log.slice(0, said.matchIndex);
        yield promise(`acknowledges entry ${log.length}`, 'onAppendEntries');
      }
    }

    const { role, commitIndex } = after;
    const countsOwnCopy =
      role === 'leader' && peers.some((peer) => matchOf(peer, after.term) < commitIndex);
    if (countsOwnCopy && commitIndex > Math.max(before.commitIndex, log.length)) {
      log = after.log.slice(0, commitIndex);
      const isNoOp = commandOf(log.at(-1) ?? '') === NO_OP;
      yield promise(`commits entry ${commitIndex}`, isNoOp ? 'onRequestVoteReply' : 'propose');
    }
  }

  return {
    received(from, message) {
      if (message.type !== 'AppendEntriesReply' || !message.success) return;
      matched.set(
        `${from} ${message.term}`,
        Math.max(message.matchIndex, matchOf(from, message.term)),
      );
    },
    unstored: (turn, stored) => [...promisesOf(turn)].find((each) => lostOf(each, stored)),
  };
};
