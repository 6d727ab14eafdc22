/**
 * Decides which of the properties ("laws") that a Raft run of lab 15 (replicated log) violates are independent
 * mistakes, and which may only follow from an earlier violation.
 */
import { sharedLength } from '#labs/harness/raft-world/run.ts';
import type { Turn } from '#labs/harness/raft-world/turns.ts';
import { brokenIn } from './judge.ts';
import * as commits from './laws/commits.ts';
import * as elections from './laws/elections.ts';
import type { Law } from './laws/law.ts';
import * as logs from './laws/logs.ts';
import * as storage from './laws/storage.ts';
import * as timers from './laws/timers.ts';

/** Breaking one of these can stop progress, but does no damage while the other laws hold. */
const ONLY_DELAY = [
  timers.keepsATimer,
  timers.timesOut,
  timers.waitsForTimeout,
  elections.grantsToEqualLog,
  elections.grantsToNewerLog,
  elections.statesItsLog,
];

/** Breaking one of these does no damage until a server votes twice, or loses a term or an entry in a restart. */
const ONLY_FORGET = [
  elections.keepsVote,
  storage.storesVote,
  storage.restoresVote,
  storage.storesLog,
  storage.keepsStored,
];

/** A server can obey these laws however damaged the cluster is. */
const INDEPENDENT = [
  elections.electedByMajority,
  logs.checksConsistency,
  commits.commitsByMajority,
  commits.commitsOwnTerm,
];

const losesState = ({ cause, before, after }: Turn): boolean =>
  cause.on === 'start' &&
  (after.term < Math.max(before.term, cause.stored.term) ||
    sharedLength(before.log, after.log) < before.log.length);

export interface Mistakes {
  /** The law that breaks first, then each broken law that cannot be a consequence. */
  readonly laws: readonly Law[];
  /** Whether the broken laws can explain a history that is not linearizable. */
  readonly mayDamage: boolean;
  /** Whether the broken laws can explain that the run missed its goal. */
  readonly mayStall: boolean;
}

export const mistakesIn = (turns: readonly Turn[], judged: readonly Law[]): Mistakes => {
  const laws: Law[] = [];
  /** The index of the first event at which the cluster may be damaged. */
  let damage = Infinity;
  for (const { law, place } of brokenIn(judged, turns)) {
    const isWrongVote =
      (law === elections.oneVote && laws.some((each) => ONLY_FORGET.includes(each))) ||
      (law === elections.electionRestriction && laws.includes(elections.statesItsLog));
    if ((place < damage && !isWrongVote) || INDEPENDENT.includes(law)) laws.push(law);
    if (ONLY_FORGET.includes(law)) {
      const loss = turns.find((turn) => turn.place >= place && losesState(turn));
      damage = Math.min(damage, loss?.place ?? Infinity);
    } else if (!ONLY_DELAY.includes(law)) damage = Math.min(damage, place);
  }
  const mayDamage = damage < Infinity;
  return { laws, mayDamage, mayStall: mayDamage || laws.some((law) => ONLY_DELAY.includes(law)) };
};
