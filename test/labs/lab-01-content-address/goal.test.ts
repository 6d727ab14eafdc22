/** The goal of 01.7 tells a lenient `read` from a strict one. */
import { expect, it } from 'vitest';
import { drawFor } from '#labs/harness/grading/target.ts';
import { readingCheck } from '#labs/lab-01-content-address/checks/reading.ts';
import * as lenient from '#solutions/lab-01-content-address/wheats/by-hints-2/content.ts';
import * as strict from '#solutions/lab-01-content-address/wheats/by-hints/content.ts';

it.each([
  { name: 'lenient', content: lenient, isMet: true },
  { name: 'strict', content: strict, isMet: false },
])('a $name read meets the goal: $isMet', ({ content, isMet }) => {
  const inputs = readingCheck.inputs(drawFor(readingCheck, { seed: '1', ownSeed: '1' }));
  const observations = inputs.map((input) => readingCheck.observe({ content }, input));
  expect(readingCheck.goal!(observations, inputs).isMet).toBe(isMet);
});
