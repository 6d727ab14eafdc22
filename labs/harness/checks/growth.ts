/** Judges how the work of a function grows, from the counts that `operationsOf` in `step-counter.ts` returns. */

/** The operations for each element of a short input, and of one that is `SIZE_FACTOR` times as long. */
export interface Growth {
  readonly short: number;
  readonly long: number;
}

/** The length of the long input, as a multiple of the short one. */
export const SIZE_FACTOR = 16;

/** For the long input, sorting costs 1.5 times as much for each element, and quadratic code 6 to 16 times. */
const GROWTH_MAX = 3;

/** Below this many operations for each element, a factor means little: it depends on when a buffer has last grown. */
const OPERATIONS_MIN = 5;

/** Whether the work grows clearly faster than the input. */
export const isSuperlinear = ({ short, long }: Growth): boolean =>
  long > GROWTH_MAX * Math.max(short, OPERATIONS_MIN);
