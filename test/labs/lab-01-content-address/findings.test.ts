/** A finding shows a value as the code made it. */
import { expect, it } from 'vitest';
import { checkpoint } from '#labs/lab-01-content-address/checkpoint.ts';
import * as solution from '#solutions/lab-01-content-address/content.ts';
import { firstFinding } from './first-finding.ts';

const sawIn = (id: string, changed: object): string | undefined =>
  firstFinding(checkpoint, id, { content: { ...solution, ...changed } })?.saw;

it('tells null from the string that is its canonical form', () => {
  const canonical = (value: unknown): unknown =>
    value === null ? null : solution.canonical(value);
  expect(sawIn('01.4', { canonical })).toBe('null, which is no string');
});

it('shows the Infinity that read makes of 1e400', () => {
  const read = (text: string): unknown =>
    text.includes('1e400') ? JSON.parse(text) : solution.read(text);
  expect(sawIn('01.7', { read })).toBe('accepted as {"hours":Infinity}');
});
