/**
 * What a play asks of the learner's gossip, in the same child process and under the same limits as every check of
 * the labs: to play some steps, as far as the code is written, and to hold as an own schedule does.
 */
import { check, type Checkpoint } from '#checkpoint';
import { adapter } from '#labs/lab-07-gossip-sync/adapter.ts';
import { own } from '#labs/lab-07-gossip-sync/checks/gossip.ts';
import { playText } from '#labs/harness/gossip-world/laws.ts';
import type { Play, WorldRun } from '#labs/harness/gossip-world/run.ts';
import { createWorld } from '#labs/harness/gossip-world/world.ts';
import { forgiving, type Thrown } from './forgiving.ts';

/** What came of some steps. */
export interface Seen {
  readonly run: WorldRun;
  /** The error that ended the run, or else the first task that is not written. */
  readonly thrown?: Thrown;
}

export const playCheck = check<Play, Seen>({
  id: 'play',
  verb: 'implement',
  law: 'The steps are played',
  points: 0,
  place: { file: 'gossip.ts', symbol: 'create' },
  hints: ['', '', ''],
  inputs: () => [],
  observe(parts, given, others) {
    const { gossip, ...layers } = adapter(parts);
    const { create, thrown, isOver } = forgiving(gossip!);
    const layersOf = () => ({ ...others, ...layers, gossip: create });
    const world = createWorld({ ...given, layersOf });
    for (const step of given.steps) if (isOver() || !world.play(step)) break;
    const found = thrown();
    return { run: world.run(), ...(found && { thrown: found }) };
  },
  judge: () => undefined,
  inputText: playText,
  proves: () => '',
});

/** An own schedule, whose ending is part of it. */
export const lastingCheck = own.check;

export const checkpoint: Checkpoint = {
  checks: [playCheck, lastingCheck],
  notCovered: '',
  reference: {},
};
