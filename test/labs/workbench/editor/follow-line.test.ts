/** A check's line is found again after an edit. */
import { expect, it } from 'vitest';
import { followLine } from '#labs/workbench/editor/follow-line.ts';

it.each([
  ['a b c', 2],
  ['new a b c', 3],
  ['a new b c', 3],
  ['b c', 1],
  ['a changed c new', 2],
  ['new a b changed', undefined],
])('finds the second of the lines a b c in %s', (after, line) => {
  expect(followLine('a\nb\nc', after.replaceAll(' ', '\n'), 2)).toBe(line);
});
