/**
 * Counts the work of the code under test, so that a limit is the same on every computer. `grading/instrument.ts`
 * inserts the calls of `COUNTER` into that code.
 *
 * A step is one iteration of a loop, or one call of a function. An item is an element that a built-in creates, moves or
 * searches.
 */
import type { Budget } from '#checkpoint';

/** The budget for a lab whose inputs have up to a hundred elements. */
export const BUDGET: Budget = { iterations: 2_000, steps: 100_000_000 };

/** A loop that has used up its iterations may go on until it has also used this many steps. */
export const LOOP_STEPS_MIN = 1_000_000;

/** A built-in handles about this many items in the time of one step. */
export const ITEMS_PER_STEP = 16;

/** An input gets more steps than one loop, so that an endless loop is stopped before a short one inside it. */
export const INPUT_FACTOR = 2;

/** No list has more items. An infinite charge would make every later difference NaN. */
const ITEMS_MAX = 2 ** 32;

/** A loop is not compared with the budget before it has used this many steps, which keeps short loops fast. */
const UNWATCHED_STEPS = LOOP_STEPS_MIN / 100;

let steps = 0;
let items = 0;
/** The items, converted to whole steps. */
let itemSteps = 0;
let iterationsMax = Infinity;
let stepsMax = Infinity;
/** The largest share of the budget that a loop has used. */
let loopShare = 0;
/** The steps at the latest `yield` or `await`. */
let stepsAtPause = 0;
let overrun: Error | undefined;
let listener: CountListener | undefined;

/** The child's side of the count for one input. */
export interface CountListener {
  /** Whether the code under test has the counter. Under a debugger, it does not. */
  readonly isCounted: boolean;
  /** Is called when a check asks for the work of code that has no counter. */
  onUncounted(): void;
  /** Receives the error that stops the code. Its stack trace begins at the loop or function that was running. */
  onOverrun(error: Error): void;
}

/** Stops the code. Every later step throws too, so that no `catch` can keep a loop alive. */
const stop = (caller: (...given: never[]) => unknown, words: string, count: number): never => {
  if (!overrun) {
    overrun = new Error(`${words} after ${count.toLocaleString('en').replaceAll(',', ' ')} steps`);
    Error.captureStackTrace(overrun, caller);
    listener?.onOverrun(overrun);
  }
  throw overrun;
};

const STILL_WORKING = 'was still working';
const NOT_ENDED = 'is a loop that has not ended';

/** Returns the steps so far, with those of the built-ins. */
const used = (): number => steps + itemSteps;

const call = (): void => {
  if (++steps > INPUT_FACTOR * stepsMax || overrun)
    stop(call, STILL_WORKING, INPUT_FACTOR * stepsMax);
};

/** Counts an iteration. A loop pays for all work since it was entered, including the functions that it calls. */
const iterate = (usedAtEntry: number, iterations: number): void => {
  if (++steps > INPUT_FACTOR * stepsMax || overrun)
    stop(iterate, STILL_WORKING, INPUT_FACTOR * stepsMax);
  const own = used() - usedAtEntry;
  if (own < UNWATCHED_STEPS) return;
  const endlessShare = Math.min(iterations / iterationsMax, own / LOOP_STEPS_MIN);
  loopShare = Math.max(loopShare, endlessShare, own / stepsMax);
  if (endlessShare > 1) stop(iterate, NOT_ENDED, Math.max(LOOP_STEPS_MIN, iterationsMax));
  if (own > stepsMax) stop(iterate, NOT_ENDED, stepsMax);
};

/** Adds items. It ignores NaN and negative counts, so that no code can get steps back. */
export const charge = (count: number): void => {
  if (!(count > 0)) return;
  items += Math.min(count, ITEMS_MAX);
  itemSteps = Math.floor(items / ITEMS_PER_STEP);
};

/** Returns the number of elements, characters or bytes in a value, or 0 if the value is no collection. */
export const itemsIn = (value: unknown): number => {
  if (typeof value === 'string' || Array.isArray(value)) return value.length;
  if (ArrayBuffer.isView(value) || value instanceof ArrayBuffer) return value.byteLength;
  return value instanceof Map || value instanceof Set ? value.size : 0;
};

/** The functions that instrumented code calls. Those that take a value of the code return it unchanged. */
export const COUNTER = {
  used,
  call,
  iterate,
  copied<Value>(collection: Value): Value {
    charge(itemsIn(collection));
    return collection;
  },
  copiedFields<Value extends object>(object: Value): Value {
    let count = 0;
    for (const _ in object) count++;
    charge(count);
    return object;
  },
  /** Takes the first argument of an array's constructor. A view of an ArrayBuffer costs nothing. */
  allocated<Value>(source: Value): Value {
    if (typeof source === 'number') charge(source);
    else if (!(source instanceof ArrayBuffer)) charge(itemsIn(source));
    return source;
  },
  pause<Value>(value: Value): Value {
    stepsAtPause = steps;
    return value;
  },
  /**
   * Returns the new `usedAtEntry` of a loop after a `yield` or `await`. If other code has run meanwhile, the loop begins
   * again, because a generator may serve a whole run with `while (true)`.
   */
  resume: (usedAtEntry: number): number => (steps === stepsAtPause ? usedAtEntry : used()),
};

export type Counter = typeof COUNTER;

/** Starts the count for one input. */
export const startCount = (budget: Budget, next: CountListener): void => {
  steps = items = itemSteps = loopShare = 0;
  stepsAtPause = -1;
  ({ iterations: iterationsMax, steps: stepsMax } = budget);
  overrun = undefined;
  listener = next;
};

/** Returns the largest share of its budget that the current input has used. The code is stopped above 1. */
export const budgetShare = (): number => Math.max(loopShare, steps / (INPUT_FACTOR * stepsMax));

/** A loop may visit each element of its input a few times, and the matrix demands a margin beyond that. */
export const ITERATIONS_PER_ELEMENT = 20;

/** Raises the iterations of the budget for the current input. Call it in `observe`, before the code gets a long list. */
export const allowElements = (count: number): void => {
  iterationsMax = Math.max(iterationsMax, ITERATIONS_PER_ELEMENT * count);
};

/** Whether `observe` can call `operationsOf`. */
export const canCountSteps = (): boolean => listener?.isCounted === true;

/**
 * Returns the operations of `act`: its steps and its items, each of which counts as 1. If the code has no counter, the
 * input gets the verdict `environment`.
 */
export const operationsOf = (act: () => void): number => {
  if (!canCountSteps()) listener?.onUncounted();
  const before = steps + items;
  act();
  return steps + items - before;
};

/** The operations for each element of a short input, and of one that is `SIZE_FACTOR` times as long. */
export interface Growth {
  readonly short: number;
  readonly long: number;
}

export const SIZE_FACTOR = 16;

/** For the long input, sorting costs 1.5 times as much for each element, and quadratic code 6 to 16 times. */
const GROWTH_MAX = 3;

/** Below this many operations for each element, a factor means little: it depends on when a buffer has last grown. */
const OPERATIONS_MIN = 5;

/** Whether the work grows clearly faster than the input. */
export const isSuperlinear = ({ short, long }: Growth): boolean =>
  long > GROWTH_MAX * Math.max(short, OPERATIONS_MIN);
