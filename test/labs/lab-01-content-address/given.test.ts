/** `hasCanonicalForm` on values that the checks leave open. The matrix tries the others, through the solution. */
import { expect, it } from 'vitest';
import { hasCanonicalForm } from '#given/lab-01-content-address';

const nested = (levels: number): unknown => JSON.parse('['.repeat(levels) + ']'.repeat(levels));

it('refuses a hole in an array', () => {
  expect(hasCanonicalForm(Object.assign([], { 1: 5 }))).toBe(false);
});

it('refuses a cycle, and accepts a part that occurs twice', () => {
  const part: unknown[] = [];
  expect(hasCanonicalForm([part, part])).toBe(true);
  part.push(part, part);
  expect(hasCanonicalForm(part)).toBe(false);
});

it('refuses deep nesting before the stack overflows', () => {
  expect([100, 101, 100_000].map(nested).map(hasCanonicalForm)).toEqual([true, false, false]);
});
