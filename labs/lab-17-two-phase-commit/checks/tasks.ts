/**
 * The table of checks 17.1 to 17.5 of lab 17 (two-phase commit): the scenes (fixed schedules) of each, and the random
 * search that follows them. It also measures the cost of the learner's design when payments compete.
 */
import type { Figure, Goal } from '#checkpoint';
import type { Task } from '#labs/harness/protocol-world/checks.ts';
import type { Costs } from '#labs/harness/protocol-world/run.ts';
import { sum } from '#reference/layers/shared/sum.ts';
import { shardOf } from '../given.ts';
import { MEMBERS } from './clusters.ts';
import { answeredUnlessLocked } from './laws.ts';
import { AT_MOST_ONCE, CRASHES, OVERLAP, RECOVERY, VOTES } from './scenes.ts';
import {
  LONG_AT_MOST_ONCE,
  LONG_CRASHES,
  LONG_OVERLAP,
  LONG_RECOVERY,
  LONG_VOTES,
} from './stretched.ts';

/**
 * Reads of all accounts arrive right after the first prepares. The longest wait of a read measures how long locks are
 * held.
 */
const READS = MEMBERS.map((account) => `ask ${shardOf(account)} read ${account}`).join(', ');

/** Two covered payments need an account at once. One of them reaches both shards first, or each reaches one. */
const CONTESTS = ['ann eli', 'ben dora', 'ann dora', 'dora ann'].flatMap((accounts) =>
  ['c1 valley, pass c1 hill', 'c2 valley, pass c2 hill', 'c1 valley, pass c2 hill'].map(
    (order) => `ask c1 pay ann dora 2, ask c2 pay ${accounts} 3, pass ${order}, ${READS}, release`,
  ),
);

/** The reference's results in `CONTESTS`. A test compares these numbers with a run of the reference. */
const REFERENCE = { commits: 17, lockMs: 28, stores: 128 };

const commitsIn = ({ answered }: Costs): number =>
  answered.filter(({ response }) => response!.output === 'commit').length;

const lockMsIn = ({ answered, answerMs }: Costs): number =>
  Math.max(0, ...answerMs.filter((_, at) => typeof answered[at]!.response!.output === 'number'));

const figureOf = (costs: readonly Costs[]): Figure => {
  const lockMs = Math.round(sum(costs.map(lockMsIn)) / costs.length);
  const stores = sum(costs.map((each) => each.stores));
  return {
    value: sum(costs.map(commitsIn)),
    reference: REFERENCE.commits,
    unit: `commits of ${2 * CONTESTS.length}`,
    better: 'more',
    price: `locked for ${lockMs} ms, ${stores} stores; the reference ${REFERENCE.lockMs} ms, ${REFERENCE.stores}`,
  };
};

const goalOf = (costs: Costs): Goal => {
  const isMet = commitsIn(costs) > 0;
  return {
    isMet,
    text: `while c1 is down with ann and dora locked, ben ${isMet ? 'can' : 'cannot'} pay eli`,
  };
};

const FAULTS = ['lose', 'duplicate', 'crash'] as const;

export const TASKS: readonly Task[] = [
  {
    id: '17.1',
    law: 'A covered payment commits on both shards, another on neither',
    points: 16,
    scenes: VOTES,
    stretched: LONG_VOTES,
  },
  {
    id: '17.2',
    law: 'Lost and doubled messages move hours once',
    points: 20,
    scenes: AT_MOST_ONCE,
    stretched: LONG_AT_MOST_ONCE,
  },
  {
    id: '17.3',
    law: 'Payments and reads that overlap end, and are linearizable',
    points: 20,
    scenes: OVERLAP,
    stretched: [...CONTESTS, ...LONG_OVERLAP],
    search: { faults: ['lose', 'duplicate'], runs: 60 },
    figure: { schedules: CONTESTS, of: figureOf },
  },
  {
    id: '17.4',
    law: 'A crash after any action leaves all or nothing',
    points: 20,
    scenes: CRASHES,
    stretched: LONG_CRASHES,
    search: { faults: FAULTS, runs: 60 },
    // A lock that outlasts a crash is safe, and costs the points of 17.5 alone.
    eventually: [answeredUnlessLocked],
  },
  {
    id: '17.5',
    law: 'After a crash, every lock ends and a new payment commits',
    points: 14,
    scenes: RECOVERY,
    stretched: LONG_RECOVERY,
    search: { faults: FAULTS, runs: 40 },
    about: 'no-answer',
    goal: goalOf,
  },
];
