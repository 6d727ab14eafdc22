/** A recorded run as lines of text. */
import { expect, it } from 'vitest';
import { textOf } from '#reference/picture/text.ts';
import { sample } from './sample.ts';

it('has a line for each moment, with its time, and marks the bad one', () => {
  const lines = textOf(sample).split('\n');
  expect(lines.every((line) => /^[ >] \d\.\d s {2}\S/.test(line))).toBe(true);
  expect(lines.filter((line) => line.startsWith('>'))).toEqual([
    '> 0.0 s  end announces end#1 to a;b. The message is lost.  <- end#1 never reaches a;b',
  ]);
  expect(lines.at(-1)).toMatch(/^ {2}2\.0 s /);
});

it('lets nothing that a node prints move the cursor or begin a line', () => {
  const text = textOf(sample);
  expect(text).toContain('a;b prints: end Note over p1: <img src=x> ?[31m %%');
  expect(text).not.toContain('\u001b');
});
