/** Which time counts towards the limits of a learner's own tests. */
import { expect, it } from 'vitest';
import { countedMs } from '#labs/harness/test-time/clock.mjs';

const BEFORE = { wallMs: 1_000, processorMs: 2_000, idleMs: 3_000 };

it.each([
  ['computes', { wall: 50, processor: 50, idle: 0, share: 1 }, 50],
  ['computes on two cores', { wall: 50, processor: 100, idle: 0, share: 1 }, 50],
  ['waits for a promise', { wall: 50, processor: 1, idle: 45, share: 1 }, 46],
  ['waits for a core', { wall: 9_000, processor: 5, idle: 0, share: 1 }, 5],
  ['waits for a thread that waits for a core', { wall: 50, processor: 5, idle: 50, share: 0 }, 5],
  ['is suspended while it waits', { wall: 9_000, processor: 0, idle: 9_000, share: 1 }, 200],
])('a thread that %s', (_, { wall, processor, idle, share }, expectedMs) => {
  const after = {
    wallMs: BEFORE.wallMs + wall,
    processorMs: BEFORE.processorMs + processor,
    idleMs: BEFORE.idleMs + idle,
  };
  expect(countedMs(BEFORE, after, () => share)).toBe(expectedMs);
});
