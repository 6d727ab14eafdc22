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
const LOOP_STEPS_MIN = 1_000_000;

/** A loop may visit each element of its input a few times, and the matrix demands a margin beyond that. */
const ITERATIONS_PER_ELEMENT = 20;

/** A built-in handles about this many items in the time of one step. */
const ITEMS_PER_STEP = 16;

/** The cost of printing a line, of catching an error, and of `structuredClone`. Each takes some microseconds. */
const SLOW_CALL_STEPS = 200;

/** An input gets more steps than one loop, so that an endless loop is stopped before a short one inside it. */
const INPUT_FACTOR = 2;

/** No list has more items. An infinite charge would make every later difference NaN. */
const ITEMS_MAX = 2 ** 32;

/** A loop's share of the budget is recorded only when it has grown by this much, which keeps an iteration fast. */
const SHARE_PRECISION = 0.001;

/** The numbers that each step reads. The engine is faster with fields than with the variables of a module. */
const count = {
  steps: 0,
  /** What the built-ins cost, in steps. */
  builtInSteps: 0,
  /** The limit on the steps of the input. It is 0 after an overrun. */
  inputStepsMax: Infinity,
};
let items = 0;
let iterationsMax = Infinity;
let stepsMax = Infinity;
/** The largest share of the budget that a loop has used. */
let loopShare = 0;
/** The three limits of a loop, scaled down to the next share that is recorded. */
const alarm = { iterations: Infinity, stepsMin: Infinity, steps: Infinity };
/** The steps at the latest `yield` or `await`. */
let stepsAtPause = 0;
let overrun: Error | undefined;
let listener: CountListener | undefined;

/** The child's side of the count for one input. */
export interface CountListener {
  /** Is called when a check asks for the work of code that has no counter. */
  onUncounted(): void;
  /** Receives the error that stops the code. Its stack trace begins at the loop or function that was running. */
  onOverrun(error: Error): void;
}

/** Whether the code under test has the counter, so that `observe` can call `operationsOf`. */
export const canCountSteps = (): boolean => stepsMax < Infinity;

/**
 * Ends the current input with this error, if steps are counted. Every later step throws it, so that no `catch` can keep
 * a loop alive.
 */
export const reportOverrun = (error: Error): void => {
  if (overrun || !canCountSteps()) return;
  overrun = error;
  count.inputStepsMax = 0;
  listener!.onOverrun(error);
};

/** Lets `observe` skip the explanation of a run that an overrun has ended. */
export const throwIfOverrun = (): void => {
  if (overrun) throw overrun;
};

/** @param caller The function that the code under test has called. The stack trace begins below it. */
const stop = (caller: (...given: never[]) => unknown, words: string, steps: number): never => {
  throwIfOverrun();
  const error = new Error(
    `${words} after ${steps.toLocaleString('en').replaceAll(',', ' ')} steps`,
  );
  Error.captureStackTrace(error, caller);
  reportOverrun(error);
  throw error;
};

const STILL_WORKING = 'was still working';
const NOT_ENDED = 'is a loop that has not ended';

/** Returns the steps so far, with those of the built-ins. */
const used = (): number => count.steps + count.builtInSteps;

const call = (): void => {
  if (++count.steps > count.inputStepsMax) stop(call, STILL_WORKING, INPUT_FACTOR * stepsMax);
};

const setAlarm = (): void => {
  const share = Math.min(1, loopShare + SHARE_PRECISION);
  alarm.iterations = share * iterationsMax;
  alarm.stepsMin = share * LOOP_STEPS_MIN;
  alarm.steps = share * stepsMax;
};

/** Records a loop's share of the budget, and stops the loop if that is above 1. */
const inspectLoop = (loopSteps: number, iterations: number): void => {
  const endlessShare = Math.min(iterations / iterationsMax, loopSteps / LOOP_STEPS_MIN);
  loopShare = Math.max(loopShare, endlessShare, loopSteps / stepsMax);
  if (endlessShare > 1) stop(iterate, NOT_ENDED, Math.max(LOOP_STEPS_MIN, iterationsMax));
  if (loopSteps > stepsMax) stop(iterate, NOT_ENDED, stepsMax);
  setAlarm();
};

/** Counts an iteration. A loop pays for all work since it was entered, including the functions that it calls. */
const iterate = (usedAtEntry: number, iterations: number): void => {
  if (++count.steps > count.inputStepsMax) stop(iterate, STILL_WORKING, INPUT_FACTOR * stepsMax);
  const loopSteps = used() - usedAtEntry;
  if (loopSteps > alarm.steps || (iterations > alarm.iterations && loopSteps > alarm.stepsMin))
    inspectLoop(loopSteps, iterations);
};

/** Adds items. It ignores NaN and negative counts, so that no code can get steps back. */
export const charge = (more: number): void => {
  if (!(more > 0)) return;
  const charged = Math.min(more, ITEMS_MAX);
  items += charged;
  count.builtInSteps += charged / ITEMS_PER_STEP;
};

/** Charges for a call that is slow whatever its input is. It adds no items, so it cannot hide how work grows. */
export const chargeSlowCall = (): void => {
  count.builtInSteps += SLOW_CALL_STEPS;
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
  caught: chargeSlowCall,
  copied<Value>(collection: Value): Value {
    charge(itemsIn(collection));
    return collection;
  },
  copiedFields<Value extends object>(object: Value): Value {
    let fields = 0;
    for (const _ in object) fields++;
    charge(fields);
    return object;
  },
  /** Takes the first argument of an array's constructor. A view of an ArrayBuffer costs nothing. */
  allocated<Value>(source: Value): Value {
    if (typeof source === 'number') charge(source);
    else if (!(source instanceof ArrayBuffer)) charge(itemsIn(source));
    return source;
  },
  pause<Value>(value: Value): Value {
    stepsAtPause = count.steps;
    return value;
  },
  /**
   * Returns the new `usedAtEntry` of a loop after a `yield` or `await`. If other code has run meanwhile, the loop begins
   * again, because a generator may serve a whole run with `while (true)`.
   */
  resume: (usedAtEntry: number): number => (count.steps === stepsAtPause ? usedAtEntry : used()),
};

/** The third argument of an instrumented script. */
export type Counter = typeof COUNTER;

/** Starts the count for one input. Code that has no counter gets no budget. */
export const startCount = (budget: Budget | undefined, next: CountListener): void => {
  count.steps = count.builtInSteps = items = loopShare = 0;
  stepsAtPause = -1;
  iterationsMax = budget?.iterations ?? Infinity;
  stepsMax = budget?.steps ?? Infinity;
  count.inputStepsMax = INPUT_FACTOR * stepsMax;
  setAlarm();
  overrun = undefined;
  listener = next;
};

/** Returns the largest share of its budget that the current input has used. The code is stopped above 1. */
export const budgetShare = (): number =>
  Math.max(loopShare, count.steps / (INPUT_FACTOR * stepsMax));

/** Raises the iterations of the budget for the current input. Call it in `observe`, before the code gets a long list. */
export const allowElements = (elements: number): void => {
  iterationsMax = Math.max(iterationsMax, ITERATIONS_PER_ELEMENT * elements);
  setAlarm();
};

/**
 * Returns the operations of `act`: its steps and its items, each of which counts as 1. If the code has no counter, the
 * input gets the verdict `environment`.
 */
export const operationsOf = (act: () => void): number => {
  if (!canCountSteps()) listener?.onUncounted();
  const before = count.steps + items;
  act();
  return count.steps + items - before;
};
