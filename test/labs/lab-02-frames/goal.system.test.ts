/** The goal of 02.8 tells a buffer that grows from one that is reserved in advance. */
import { expect, it } from 'vitest';
import { drawFor } from '#labs/harness/grading/target.ts';
import { priceCheck } from '#labs/lab-02-frames/checks/prices.ts';
import * as growing from '#solutions/lab-02-frames/frames.ts';
import * as reserving from '#solutions/lab-02-frames/wheats/by-hints-2/frames.ts';

it.each([
  { name: 'growing', frames: growing, isMet: true },
  { name: 'reserving', frames: reserving, isMet: false },
])('a $name buffer meets the goal: $isMet', ({ frames, isMet }) => {
  const announced = priceCheck.inputs(drawFor(priceCheck, { seed: '1', ownSeed: '1' })).at(-1);
  const price = priceCheck.observe({ frames }, announced);
  expect(priceCheck.goal!([price], [announced]).isMet).toBe(isMet);
});
