/**
 * Generates stories (test scenarios) for lab 03 (mailbox) in which all times are small multiples of one tick, so that
 * posts, deadlines, closes and the ends of work coincide in many ways. Their seed is fixed, so no verdict depends on
 * the seed of a run.
 */
import { combinations } from '#labs/harness/checks/awkward.ts';
import { createRandom } from '#reference/sim/random.ts';
import type { Call, Story } from './play.ts';

const CALLS = 10;
const TIMEOUT_TICKS = 4;
const GAP_TICKS = [0, 0, 0, 1, 1, 2, 3, 4, 9];
const WORK_TICKS = [0, 1, 1, 1, 2, 3, 4, 5, 9];

/** With these ticks, no sum of times is rounded. */
const SETTINGS = combinations({
  tickMs: [10, 0.125, 25_000],
  startMs: [1, 2],
  placesMax: [1, 2, 3, 5],
});

/** Two stories for each setting. `closesMax` is how often a mailbox may be closed. */
export const denseStories = (seed: string, closesMax = 0): readonly Story[] => {
  const random = createRandom(seed);
  return SETTINGS.flatMap((setting) => [setting, setting]).map(({ tickMs, ...setting }) => {
    let atMs = 0;
    const calls = Array.from({ length: CALLS }, (_, index): Call => {
      if (index > 0) atMs += tickMs * random.pick(GAP_TICKS);
      const isStuck = index > CALLS / 2 && random.next() < 0.1;
      const workMs = isStuck ? null : tickMs * random.pick(WORK_TICKS);
      // Only a late handler throws here: the answer to a failure belongs to 03.4.
      const isFailing = random.next() < 0.3 && workMs! > tickMs * TIMEOUT_TICKS;
      return { atMs, workMs, isFailing };
    });
    let closedAtMs = random.pick(calls).atMs;
    const closes = Array.from({ length: closesMax && 1 + random.integer(closesMax) }, () => {
      closedAtMs += tickMs * random.integer(TIMEOUT_TICKS + 1);
      return { atMs: closedAtMs, how: random.pick(['finish', 'give up'] as const) };
    });
    return { ...setting, patienceMs: tickMs * TIMEOUT_TICKS, calls, closes };
  });
};
