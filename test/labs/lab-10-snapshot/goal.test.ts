/** The goal of 10.4 tells two generations from one. */
import { expect, it } from 'vitest';
import { drawFor } from '#labs/harness/grading/target.ts';
import { betweenCheck as check } from '#labs/lab-10-snapshot/checks/saves.ts';
import * as bytes from '#solutions/lab-10-snapshot/bytes.ts';
import * as one from '#solutions/lab-10-snapshot/store.ts';
import * as two from '#solutions/lab-10-snapshot/wheats/two-generations/store.ts';

it.each([
  { generations: 2, store: two, isMet: true },
  { generations: 1, store: one, isMet: false },
])('a store with $generations generations meets the goal: $isMet', ({ store, isMet }) => {
  const [input] = check.inputs(drawFor(check, { seed: '1', ownSeed: '1' }));
  expect(check.goal!([check.observe({ bytes, store }, input)], [input]).isMet).toBe(isMet);
});
