/**
 * The checks through which the `play` page runs the learner's code of labs 07 (gossip) and 15 (Raft). They use the same
 * child process and the same limits as every check of the labs. For each lab, one check runs steps as far as the code
 * is written, and the other judges them like a schedule from the learner's `schedules.txt`.
 */
import { check, type Checkpoint } from '#checkpoint';
import { BUDGET } from '#labs/harness/checks/step-counter.ts';
import { adapter } from '#labs/lab-07-gossip-sync/adapter.ts';
import { own } from '#labs/lab-07-gossip-sync/checks/gossip.ts';
import { playText } from '#labs/harness/gossip-world/laws.ts';
import type { Play } from '#labs/harness/gossip-world/run.ts';
import { createWorld } from '#labs/harness/gossip-world/world.ts';
import { lineOf, type OwnSchedule } from '#labs/lab-15-replicated-log/checks/own-line.ts';
import { own as raftOwn, playerOf } from '#labs/lab-15-replicated-log/checks/own.ts';
import { forgivingParts } from './forgiving-raft.ts';
import { createAttempts, forgiving, type Thrown } from './forgiving.ts';

/** The result of running some steps. */
export interface Seen {
  readonly run: unknown;
  /** The error that ended the run, or else the first task that is not written. */
  readonly thrown?: Thrown;
}

const UNJUDGED = {
  verb: 'implement',
  law: 'The steps are played',
  points: 0,
  hints: ['', '', ''],
  inputs: () => [],
  judge: () => undefined,
  proves: () => '',
} as const;

export const playCheck = check<Play, Seen>({
  ...UNJUDGED,
  id: 'play',
  place: own.check.place,
  observe(parts, given, others) {
    const { gossip, ...layers } = adapter(parts);
    const attempts = createAttempts();
    const layersOf = () => ({ ...others, ...layers, gossip: forgiving(gossip!, attempts) });
    const world = createWorld({ ...given, layersOf });
    for (const step of given.steps) if (attempts.isOver() || !world.play(step)) break;
    const thrown = attempts.thrown();
    return { run: world.run(), ...(thrown && { thrown }) };
  },
  inputText: playText,
});

export const raftPlayCheck = check<OwnSchedule, Seen>({
  ...UNJUDGED,
  id: 'play-raft',
  place: raftOwn.check.place,
  observe(parts, given, others, load) {
    const attempts = createAttempts();
    const loadCopy = load && (() => forgivingParts(load(), attempts));
    const run = playerOf(given).observe(forgivingParts(parts, attempts), given, others, loadCopy);
    const thrown = attempts.thrown();
    return { run, ...(thrown && { thrown }) };
  },
  inputText: lineOf,
});

export const checkpoint: Checkpoint = {
  budget: BUDGET,
  checks: [playCheck, own.check, raftPlayCheck, raftOwn.check],
  notCovered: '',
  reference: {},
};
