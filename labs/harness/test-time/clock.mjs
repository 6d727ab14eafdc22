/**
 * A clock for the time limits of a learner's own tests. It counts the time in which the process computes or waits by
 * its own choice. It stands still while the process is suspended or waits for a core, so a busy computer fails no test.
 *
 * The files of this folder are JavaScript, because Node.js does not load TypeScript from `node_modules`.
 */
import { existsSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { basename } from 'node:path';
import { performance } from 'node:perf_hooks';
import { clearInterval, setInterval } from 'node:timers';
import { isMainThread } from 'node:worker_threads';

/** The interval at which a timer reads the clock. It differs by thread, so that the threads rarely wake together. */
const LOOK_MS = isMainThread ? 100 : 30;

/**
 * Totals since the start, in milliseconds.
 *
 * @typedef {object} Reading
 * @property {number} wallMs
 * @property {number} processorMs The processor time of all threads.
 * @property {number} idleMs The time in which this thread's event loop had nothing to do.
 */

/**
 * Returns how many milliseconds count between two readings. More idle time than two intervals means a suspension.
 *
 * @param {Reading} before
 * @param {Reading} after
 * @param {() => number} idleShare The share of idle time that counts, from 0 to 1.
 */
export const countedMs = (before, after, idleShare) => {
  const idleMs = Math.min(after.idleMs - before.idleMs, 2 * LOOK_MS);
  const waitedMs = idleMs > 0 ? idleMs * idleShare() : 0;
  return Math.min(after.processorMs - before.processorMs + waitedMs, after.wallMs - before.wallMs);
};

/** Returns whether a thread is running or waiting for a core. */
const isReady = (/** @type {string} */ thread) => {
  try {
    // The thread's name is in parentheses, and may itself contain parentheses.
    return /^.*\) R/s.test(readFileSync(`/proc/self/task/${thread}/stat`, 'utf8'));
  } catch {
    // The thread has ended.
    return false;
  }
};

/** On Linux, idle time does not count while another thread has work, because its processor time counts instead. */
const shareFromProc = () => {
  const own = basename(readlinkSync('/proc/thread-self'));
  return () => (readdirSync('/proc/self/task').some((id) => id !== own && isReady(id)) ? 0 : 1);
};

/**
 * Other systems show only whether the newest worker is inside a call. It may wait for a core there, or sleep forever. A
 * tenth of that time counts, as in the grader.
 */
const shareFromWorker = () => {
  let activeMs = () => 0;
  process.on('worker', (worker) => {
    activeMs = () => worker.performance.eventLoopUtilization().active;
  });
  let lastMs = 0;
  return () => {
    const beforeMs = lastMs;
    lastMs = activeMs();
    return lastMs - beforeMs > LOOK_MS / 2 ? 1 / 10 : 1;
  };
};

const idleShare = existsSync('/proc/thread-self') ? shareFromProc() : shareFromWorker();
// These are bound now, because `install.mjs` or a test's fake timers may replace them.
const wallMs = performance.now.bind(performance);
const cpuUsage = process.cpuUsage.bind(process);
const { nodeTiming } = performance;

/** @returns {Reading} */
const read = () => {
  const { user, system } = cpuUsage();
  return { wallMs: wallMs(), processorMs: (user + system) / 1_000, idleMs: nodeTiming.idleTime };
};

let last = read();
let nowMs = last.wallMs;

/** Reads the clock, in milliseconds. */
export const now = () => {
  const reading = read();
  nowMs += countedMs(last, reading, idleShare);
  last = reading;
  return nowMs;
};

/**
 * Works like `setTimeout`, by this clock. `clearTimeout` cancels it.
 *
 * @param {(...given: unknown[]) => void} callback
 * @param {unknown[]} given
 */
export const setFairTimeout = (callback, delayMs = 0, ...given) => {
  const dueMs = now() + delayMs;
  const look = () => {
    if (now() < dueMs) return;
    clearInterval(timer);
    callback(...given);
  };
  const timer = setInterval(look, Math.min(delayMs, LOOK_MS));
  return timer;
};
