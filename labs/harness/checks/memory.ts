/**
 * What a piece of work costs in memory, counted in bytes and not in time: a busy machine changes nothing.
 * Both numbers hold the heap and the buffers outside it.
 */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

// Taken now: later there may be no global of this name.
const { memoryUsage } = process;

const usedBytes = (): number => {
  const { heapUsed, arrayBuffers } = memoryUsage();
  return heapUsed + arrayBuffers;
};

/**
 * Bytes that are allocated while the steps run one after the other, also those that are free again. Ends early
 * above `bytesMax`. A collection in the middle of a step hides what this step has allocated, and never adds.
 */
export const allocatedBy = (steps: Iterable<() => void>, bytesMax: number): number => {
  let bytes = 0;
  for (const step of steps) {
    const before = usedBytes();
    step();
    bytes += Math.max(0, usedBytes() - before);
    if (bytes > bytesMax) break;
  }
  return bytes;
};

let collect: (() => void) | undefined;

/** Frees everything that nobody holds. The buffers of one collection are gone after the next ones. */
const collectAll = (): void => {
  setFlagsFromString('--expose_gc');
  collect ??= runInNewContext('gc') as () => void;
  for (let round = 0; round < 4; round++) collect();
};

/** Bytes that are in use after everything that nobody holds is gone. */
export const heldBytes = (): number => {
  collectAll();
  return usedBytes();
};

/**
 * Bytes that one of several equal things holds: so much more is free when they are gone. If they have worked long, what
 * the engine did to make them fast can add some 100 KiB in all.
 */
export const heldByEach = (count: number, make: () => object): number => {
  const things = Array.from({ length: count }, make);
  const before = heldBytes();
  things.length = 0;
  return Math.max(0, before - heldBytes()) / count;
};
