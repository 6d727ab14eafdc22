/** Limits of time after an endless loop: the order of the checks decides, not the order of the answers. */
import { expect, it } from 'vitest';
import { createTimeLimits } from '#labs/harness/grading/time-limit.ts';

it('gives later checks less time after a loop, and earlier ones all of it', () => {
  const next = createTimeLimits(2_000);
  const [first, second, third] = [next(), next(), next()];
  second.looped();
  second.looped();
  expect([first, second, third].map(({ limitMs }) => limitMs())).toEqual([2_000, 750, 750]);
  first.looped();
  expect([first, second, third].map(({ limitMs }) => limitMs())).toEqual([750, 750, 750]);
});

it('judges a slow answer when the earlier checks are over', async () => {
  const next = createTimeLimits(2_000);
  const [first, second] = [next(), next()];
  expect(await second.isLate(700)).toBe(false);
  const [slow, slower] = [second.isLate(750), second.isLate(800)];
  first.looped();
  first.end();
  expect(await Promise.all([slow, slower])).toEqual([false, true]);
});
