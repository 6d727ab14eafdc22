/**
 * The grader's time limits in a browser, which grow on a slow or busy machine. A worker cannot read its processor time,
 * as the grader in the terminal does. So when a limit is reached, the timer measures how fast the machine is at that
 * moment, and extends the limit accordingly.
 */
import { createHash } from 'node:crypto';

const TICK_MS = 100;

/** Every machine gets this factor, because hashes and signatures are JavaScript here, and native code in Node.js. */
const BROWSER_FACTOR = 2;

/** The limit grows no further than this, so that an endless loop ends. */
const SLOWDOWN_MAX = 30;

const SAMPLE_MS = 100;
/** Chromium finishes about this many rounds in one sample on the machine of `modules/manual/benchmarks.md`. */
const NOMINAL_ROUNDS = 500;

/** One round does what most checks do: it fills a Map, serialises it, and hashes the text. */
const runRound = (): void => {
  const counts = new Map(Array.from({ length: 100 }, (_, index) => [`node ${index}`, index]));
  createHash('sha256')
    .update(JSON.stringify([...counts]))
    .digest();
};

/** Returns how many times slower than the nominal machine this one is now. */
export const measureSlowdown = (): number => {
  const beganMs = performance.now();
  let rounds = 0;
  for (; performance.now() - beganMs < SAMPLE_MS; rounds++) runRound();
  return (performance.now() - beganMs) / rounds / (SAMPLE_MS / NOMINAL_ROUNDS);
};

/**
 * Calls `onTimeout` when the scaled limit is over, and returns a function that stops the timer. It counts ticks and
 * reads no clock, so the time in which a tab is frozen does not count.
 */
export const startScaledTimer = (
  limitMs: () => number,
  measure: () => number,
  onTimeout: (waitedMs: number) => void,
): (() => void) => {
  let waitedMs = 0;
  let slowdown = 1;
  const isOver = (): boolean => waitedMs >= limitMs() * BROWSER_FACTOR * slowdown;
  const timer = setInterval(() => {
    waitedMs += TICK_MS;
    if (!isOver()) return;
    slowdown = Math.min(measure(), SLOWDOWN_MAX);
    if (!isOver()) return;
    clearInterval(timer);
    onTimeout(waitedMs);
  }, TICK_MS);
  return () => clearInterval(timer);
};
