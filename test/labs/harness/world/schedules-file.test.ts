/** Checks how a line is added to `schedules.txt`. */
import { expect, it } from 'vitest';
import { withLine } from '#labs/harness/world/schedules-file.ts';
import { checkpoint } from '#labs/lab-16-register/checkpoint.ts';

const add = (text) => withLine(text, 'stop s1', checkpoint.own);

it('adds a line once, also below a line that has no end or a mistake', () => {
  expect(add('')).toBe('stop s1\n');
  expect(add(add('# mine\ncalm'))).toBe('# mine\ncalm\nstop s1\n');
  expect(add('fly\n')).toBe('fly\nstop s1\n');
});

it('refuses the line with which no schedule would be played any more', () => {
  expect(add('calm\n'.repeat(49))).toContain('stop s1');
  expect(() => add('calm\n'.repeat(50))).toThrow('cannot take this schedule: only 50 are played');
});
