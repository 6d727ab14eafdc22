/**
 * The virtual clock and event queue of the simulator. Nothing waits: the clock jumps to the next scheduled callback, so
 * an hour of simulated time takes only as long as its callbacks take to run.
 *
 * The queue is a binary heap, ordered by time and then by order of scheduling. Two callbacks that are due at the same
 * moment run in the order in which they were scheduled, so a run is a function of its seed. Everything runs
 * synchronously. Promises are not used, because their order would depend on what else the process does.
 *
 * A cancelled entry stays in the heap, empty, until its time: removing it would cost a search, and most timers are
 * cancelled.
 */
import assert from 'node:assert/strict';
import type { Cancel } from '#contracts/host.ts';

export interface Scheduler {
  /** The virtual time in milliseconds. It may be a fraction, and never goes back. */
  now(): number;
  after(delayMs: number, run: () => void): Cancel;
  /** Like `after`, but with an absolute time. No sum is rounded, so a caller can keep an exact order. */
  at(timeMs: number, run: () => void): Cancel;
  /**
   * Runs all callbacks that are due up to and including `timeMs`, then sets the clock to that time. `stop` is called
   * after each callback. If it returns true, the run ends and the clock stays where it is.
   */
  runUntil(timeMs: number, stop?: () => boolean): void;
  /** Runs the next callback, at its time. Returns false if none is left. */
  step(): boolean;
  /** The number of callbacks that are still to run. */
  readonly pending: number;
}

interface Entry {
  readonly timeMs: number;
  readonly order: number;
  /** The callback. It is undefined once it has run or was cancelled, so that its closure can be garbage collected. */
  run: (() => void) | undefined;
}

/** Creates a scheduler whose clock starts at `startMs`, and advances only in `runUntil` and `step`. */
export const createScheduler = (startMs: number): Scheduler => {
  const heap: Entry[] = [];
  let nowMs = startMs;
  let asked = 0;
  let pending = 0;

  const at = (timeMs: number, run: () => void): Cancel => {
    assert(timeMs >= nowMs && timeMs < Infinity, `cannot schedule at ${timeMs}: it is ${nowMs}`);
    const entry: Entry = { timeMs, order: asked++, run };
    pending += 1;
    insert(heap, entry);
    return () => {
      if (entry.run === undefined) return;
      entry.run = undefined;
      pending -= 1;
    };
  };

  const stepUntil = (limitMs: number): boolean => {
    for (let entry = heap[0]; entry !== undefined && entry.timeMs <= limitMs; entry = heap[0]) {
      removeFirst(heap);
      const { run } = entry;
      if (run === undefined) continue;
      entry.run = undefined;
      pending -= 1;
      nowMs = entry.timeMs;
      run();
      return true;
    }
    return false;
  };

  return {
    now: () => nowMs,
    at,
    after(delayMs, run) {
      assert(delayMs >= 0, `cannot schedule ${delayMs} ms from now`);
      return at(nowMs + delayMs, run);
    },
    runUntil(timeMs, stop) {
      assert(timeMs >= nowMs && timeMs < Infinity, `cannot run until ${timeMs}: it is ${nowMs}`);
      while (stepUntil(timeMs)) if (stop?.()) return;
      nowMs = timeMs;
    },
    step: () => stepUntil(Infinity),
    get pending() {
      return pending;
    },
  };
};

const before = (left: Entry, right: Entry): boolean =>
  left.timeMs < right.timeMs || (left.timeMs === right.timeMs && left.order < right.order);

const insert = (heap: Entry[], entry: Entry): void => {
  let hole = heap.length;
  while (hole > 0) {
    const parent = (hole - 1) >> 1;
    const above = heap[parent]!;
    if (before(above, entry)) break;
    heap[hole] = above;
    hole = parent;
  }
  heap[hole] = entry;
};

/** The last entry takes the first one's place and sinks to where it belongs. */
const removeFirst = (heap: Entry[]): void => {
  const entry = heap.pop()!;
  if (heap.length === 0) return;
  let hole = 0;
  for (;;) {
    const left = 2 * hole + 1;
    if (left >= heap.length) break;
    const right = left + 1;
    const child = right < heap.length && before(heap[right]!, heap[left]!) ? right : left;
    if (before(entry, heap[child]!)) break;
    heap[hole] = heap[child]!;
    hole = child;
  }
  heap[hole] = entry;
};
