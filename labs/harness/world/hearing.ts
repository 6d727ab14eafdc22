/** How a world learns what a node prints. A learner's own tests load this file, so it imports nothing of the grader. */
import { inspected } from './inspecting.ts';

/** A value as text, without running any code of it, and without signs that steer a terminal. */
const show = (value: unknown, columns: number): string => {
  const compact = columns === Number.POSITIVE_INFINITY ? true : 3;
  const options = { breakLength: columns, compact };
  const text = typeof value === 'string' ? value : inspected(value, options);
  return text.replaceAll(/(?![\n\t])\p{Cc}/gu, '');
};

/** What one call of the console prints. Objects go over several lines if they are wider than `columns`. */
export const textOf = (values: readonly unknown[], columns = 100): string =>
  values.map((value) => show(value, columns)).join(' ');

/** Takes what one call of the console prints, and gives the line that people read of it. */
type Hear = (values: readonly unknown[]) => string;
let hear: Hear | undefined;

/** Does something, and hands over what is printed meanwhile. */
export const whileHearing = <Value>(hears: Hear, act: () => Value): Value => {
  const before = hear;
  hear = hears;
  try {
    return act();
  } finally {
    hear = before;
  }
};

/** Hands a print to the world that is calling a node, and returns its line. undefined if there is no such world. */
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
