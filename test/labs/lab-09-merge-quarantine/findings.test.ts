/** The findings of lab 09 show what the code has made, and claim no more than the run shows. */
import { expect, it } from 'vitest';
import { drawFor } from '#labs/harness/grading/target.ts';
import { checkpoint } from '#labs/lab-09-merge-quarantine/checkpoint.ts';

/** The finding for the first input of a check, after the observation has travelled as JSON. */
const findingOf = (id: string, parts) => {
  const check = checkpoint.checks.find((each) => each.id === id)!;
  const [input] = check.inputs(drawFor(check, { seed: '1', ownSeed: '1' }));
  return check.judge(input, JSON.parse(JSON.stringify(check.observe(parts, input))))!;
};

it.each([
  [[[-0, Number.NaN]], '(-0 NaN)'],
  [[[{ id: 'ann#2a' }]], '({"id":"ann#2a"})'],
  [['ann#2a', undefined], '(no list: "ann#2a") (no list: undefined)'],
])('shows the forks %o', (forks, saw) => {
  expect(findingOf('09.1', { forks: { forksIn: () => forks } }).saw).toBe(saw);
});

it('shows what standing returns in place of a Set of ids', () => {
  const standing = () => new Set([undefined]);
  expect(findingOf('09.2', { forks: { standing } }).saw).toBe('new Set([undefined])');
  expect(() => findingOf('09.3', { forks: { standing: () => Number.NaN } })).toThrow(/NaN$/);
});

it('does not say that one of two records is there if both are gone', () => {
  const createInbox = () => {
    const items: unknown[] = [];
    return { add: (_, item) => items.push(item), list: () => (items.length > 1 ? [] : items) };
  };
  expect(findingOf('09.8', { inbox: { createInbox } }).headline).toBe('Item b is not in the inbox');
});
