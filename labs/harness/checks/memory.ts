/**
 * Measures the memory that code uses, on the heap and in buffers. Unlike time, bytes are the same on a busy machine.
 *
 * A browser cannot measure memory. There these functions throw, and the input gets the verdict `environment`, even if
 * the check catches the error. For a goal or a figure, which must not change the verdict, call `canMeasureMemory`
 * first.
 */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

/** The part of a host that measures memory. */
export interface MemoryMeter {
  usedBytes(): number;
  collectGarbage(): void;
}

// The global is read now, because the child's closed realm does not have it.
const { process: node } = globalThis;
let gc: (() => void) | undefined;

/** The meter of Node.js. It is also the default, so that a lab's tests can call a check without a grader. */
export const nodeMeter: MemoryMeter = {
  usedBytes() {
    const { heapUsed, arrayBuffers } = node.memoryUsage();
    return heapUsed + arrayBuffers;
  },
  collectGarbage() {
    setFlagsFromString('--expose_gc');
    gc ??= runInNewContext('gc') as () => void;
    // The buffers that one collection finds are freed only during the next ones.
    for (let round = 0; round < 4; round++) gc();
  },
};

let meter: MemoryMeter | undefined = nodeMeter;
let reportMissing = (): void => {};

/** Sets the meter of the child's host. If the host has no meter, each attempt to measure calls `onMissing`. */
export const setMemoryMeter = (ofHost: MemoryMeter | undefined, onMissing: () => void): void => {
  meter = ofHost;
  reportMissing = onMissing;
};

/** Whether `observe` can measure memory on this host. */
export const canMeasureMemory = (): boolean => meter !== undefined;

const requireMeter = (): MemoryMeter => {
  if (meter) return meter;
  reportMissing();
  throw new Error('this host cannot measure memory');
};

/**
 * Runs the steps in order, and returns the bytes that they allocate, including bytes already freed. It stops early
 * above `bytesMax`. A garbage collection during a step can make the result too small, but not too large.
 */
export const allocatedBy = (steps: Iterable<() => void>, bytesMax: number): number => {
  const { usedBytes } = requireMeter();
  let bytes = 0;
  for (const step of steps) {
    const before = usedBytes();
    step();
    bytes += Math.max(0, usedBytes() - before);
    if (bytes > bytesMax) break;
  }
  return bytes;
};

/** Returns the bytes that are in use after a full garbage collection. */
export const heldBytes = (): number => {
  const { collectGarbage, usedBytes } = requireMeter();
  collectGarbage();
  return usedBytes();
};

/**
 * Makes `count` equal objects, and returns the bytes that one of them keeps alive. If their code has run for long, the
 * engine's optimised code can add some 100 KiB in all.
 */
export const heldByEach = (count: number, make: () => object): number => {
  const things = Array.from({ length: count }, make);
  const before = heldBytes();
  things.length = 0;
  return Math.max(0, before - heldBytes()) / count;
};
