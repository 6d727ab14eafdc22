/** Plays one random run of `explore` or of a lab, until its history is decided. */
import { chanceOf, seedOf } from '../chance.ts';
import { QUICK_STEPS_MAX } from '../history-check.ts';
import { World, type Subject } from '../world.ts';
import { Scheduler } from './scheduler.ts';
import { openRequestsIn, withLeastBudget } from './undecided.ts';

/** The checker's budget for a history that the quick check has left undecided. */
const LARGER_STEPS_MAX = 200_000;

export interface AttemptOptions {
  /** The faults end early once the run has more events than this. */
  readonly eventsMax?: number;
  /** With no more open requests than this, an undecided run is repeated without trying the larger budget. */
  readonly hopelessOpenMax?: number;
}

export interface Attempt {
  /** The run that counts. It is undecided only if even one request at a time is too much for the checker. */
  readonly world: World;
  /** The undecided run of which `world` is a repetition with one open request at a time. */
  readonly original?: World;
}

/** Plays the run with this number, which depends on nothing but the subject and the seed. */
export const attempt = (
  subject: Subject,
  seed: string,
  run: number,
  { eventsMax = Infinity, hopelessOpenMax = 0 }: AttemptOptions = {},
): Attempt => {
  const play = (budgeted: Subject, unansweredMax = Infinity): World => {
    const chance = chanceOf(seedOf(seed, run));
    const world = new World(budgeted, Math.floor(chance() * 1_000));
    return world.play(() => new Scheduler(world, chance, run, unansweredMax).drive(eventsMax));
  };
  const original = play({ ...subject, stepsMax: QUICK_STEPS_MAX });
  if (!original.isUndecided) return { world: original };
  if (openRequestsIn(original.nodes.history) > hopelessOpenMax) {
    const world = play({ ...subject, stepsMax: LARGER_STEPS_MAX });
    if (!world.isUndecided) return { world };
  }
  return { world: withLeastBudget(subject, (budgeted) => play(budgeted, 1)), original };
};
