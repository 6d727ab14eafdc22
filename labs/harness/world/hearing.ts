/**
 * Passes the console output of a learner's code to the simulated world that is running it, so that the output appears
 * in the trace. A learner's own tests load this file, so it imports nothing of the grader.
 */
import { inspected } from './inspecting.ts';

/** Formats a value without running any of its code, and without control characters for the terminal. */
const show = (value: unknown, columns: number): string => {
  const compact = columns === Number.POSITIVE_INFINITY ? true : 3;
  const options = { breakLength: columns, compact };
  const text = typeof value === 'string' ? value : inspected(value, options);
  return text.replaceAll(/(?![\n\t])\p{Cc}/gu, '');
};

/** What one call of the console prints. Objects go over several lines if they are wider than `columns`. */
export const textOf = (values: readonly unknown[], columns = 100): string =>
  values.map((value) => show(value, columns)).join(' ');

/** Takes the arguments of one console call, and returns the line that is shown for it. */
type Hear = (values: readonly unknown[]) => string;
let hear: Hear | undefined;

/** Calls `act`, and passes all that it prints to `hears`. */
export const whileHearing = <Value>(hears: Hear, act: () => Value): Value => {
  const before = hear;
  hear = hears;
  try {
    return act();
  } finally {
    hear = before;
  }
};

/**
 * Passes a console call to the world that is calling a node, and returns its line, or undefined if there is no such
 * world.
 */
export const heard = (values: readonly unknown[]): string | undefined => hear?.(values);

let quietCalls = 0;

/** Whether the console must drop what is printed now. */
export const isQuiet = (): boolean => quietCalls > 0;

/** Calls `act` and drops what it prints. Use it to repeat a call whose output the learner has already seen. */
export const quietly = <Value>(act: () => Value): Value => {
  quietCalls++;
  try {
    return act();
  } finally {
    quietCalls--;
  }
};
