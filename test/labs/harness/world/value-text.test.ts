/** A finding shows a value as the learner's code made it. */
import { expect, it } from 'vitest';
import { literalOf, valueText } from '#labs/harness/world/value-text.ts';

it.each([
  [Number.NaN, 'NaN'],
  [undefined, 'undefined'],
  [-0, '-0'],
  [-Infinity, '-Infinity'],
  [5n, '5n'],
  ['5', '"5"'],
  [() => 1, 'a function'],
  [new Uint8Array(2), 'a Uint8Array'],
  [new Error('no'), 'an Error'],
])('shows %o as %s', (value, text) => {
  expect([literalOf(value), valueText(value)]).toEqual([text, text]);
});

it('keeps inside a value what JSON would lose', () => {
  const value = { ann: Number.NaN, ben: [undefined, -0], cleo: undefined };
  expect(literalOf(value)).toBe('{"ann":NaN,"ben":[undefined,-0],"cleo":undefined}');
  expect(literalOf(new Map([['ann', new Set([1n])]]))).toBe('new Map([["ann",new Set([1n])]])');
  expect(literalOf([Promise.resolve()])).toBe('[a promise]');
});

it('writes JSON as JSON.stringify does', () => {
  const value = { a: [1.5, null, true, {}, []], 'b"\n': 'ü\t' };
  expect(literalOf(value)).toBe(JSON.stringify(value));
});

it('cuts a long value, and one that contains itself', () => {
  const cycle = [];
  cycle.push(cycle);
  expect(literalOf(cycle, 5)).toBe('[[[[[...');
  expect(literalOf('abc', 5)).toBe('"abc"');
  expect(literalOf('abcd', 5)).toBe('"abcd...');
});
