/**
 * Looks for the shortest run of `explore` that fails in a given way. Shrinking ends in a local minimum, whose shape
 * depends on the run that it starts from. So several failing runs are shrunk (_random restarts_), and the shortest wins.
 */
import type { World } from '../world.ts';
import { EVENTS_MAX, shrink } from './shrink.ts';

const RESTARTS_MAX = 12;
/** The restarts may cost this many times as much as the first shrinking, besides their own budget. */
const SHRINKS_MAX = 3;
/** A run costs about as much as this many events before it has any. */
const START_EVENTS = 30;
/** A short run has this many events for each step of the best run. It is cheap to shrink, and has fewer detours. */
const EVENTS_PER_STEP = 10;

/**
 * @param nextRun plays another random run, whose faults end once it has more than `eventsMax` events.
 * @param restartEventsMax the budget of the restarts, for their search and their shrinking.
 */
export const shortestLike = (
  failing: World,
  nextRun: (eventsMax: number) => World,
  restartEventsMax: number,
): World => {
  const budget = { events: EVENTS_MAX };
  let best = shrink(failing, budget);
  budget.events = restartEventsMax + SHRINKS_MAX * (EVENTS_MAX - budget.events);
  for (let run = 1, restarts = 0; restarts < RESTARTS_MAX; run++) {
    if (budget.events <= 0 || best.steps.length <= 1) break;
    // Every third run has its full length, because some mistakes hardly ever show in a short one.
    const world = nextRun(run % 3 === 0 ? Infinity : EVENTS_PER_STEP * best.steps.length);
    budget.events -= START_EVENTS + world.nodes.events.length;
    if (!failing.broken!.isSameAs(world.broken)) continue;
    restarts++;
    const other = shrink(world, budget);
    if (other.steps.length < best.steps.length) best = other;
  }
  return best;
};
