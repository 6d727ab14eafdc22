/**
 * Helps check 13.3 of lab 13 (hierarchical swarm) to detect code that needs stack space for each group, as
 * `concat(...groups)` and recursion do.
 *
 * A swarm that overflows the whole stack would be too slow for a correct program that copies a list for each group. So
 * a smaller swarm is tried first, on a stack that is almost full.
 */

/** Stack sizes are counted in arguments. Node.js allows about 125 000, and fewer on some processors. */
const STACK_MAX = 130_000;
const STEP = 1_000;

/** One `STEP` more than the largest space that `overflowsShortStack` leaves on the stack. */
export const BEYOND_SHORT_STACK = 4 * STEP;

/** Whether `call` throws a RangeError while `taken` arguments are on the stack. */
const overflows = (call: () => unknown, taken: number): boolean => {
  try {
    Reflect.apply(call, undefined, Array<number>(taken).fill(0));
    return false;
  } catch (error) {
    return (error as Error | undefined)?.name === 'RangeError';
  }
};

/** Whether `call` overflows a stack that has two to three times `STEP` of space left. */
export const overflowsShortStack = (call: () => unknown): boolean => {
  let room = STACK_MAX;
  while (overflows(Boolean, room)) room -= STEP;
  // The first call of a function needs room for the compiler too, so it is made on the whole stack.
  return overflows(call, 0) || overflows(call, room - 2 * STEP);
};
