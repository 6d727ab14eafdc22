/**
 * An example of your own tests. In a terminal, `npm run lab 13 test`
 * runs every file NAME.test.ts of this folder.
 */
import { expect, test } from 'vitest';
import { rankBy } from '#given/lab-13-hierarchical-swarm';
import { ambassadors, design, groups, levels } from './overlay.ts';

test('five members need three groups of at most two', () => {
  expect(groups([7, 12, 19, 20, 31], 2)).toHaveLength(3);
});

test('the same seed chooses the same two super-peers', () => {
  const group = [0, 1, 2, 3, 4];
  const chosen = ambassadors(group, 2, rankBy(1));

  expect(chosen).toHaveLength(2);
  expect(new Set(ambassadors(group, 2, rankBy(1)))).toEqual(
    new Set(chosen),
  );
});

test('with your design, the lowest level has all 1 000 agents', () => {
  const [lowest = []] = levels(1_000, design(), rankBy(1));

  expect(lowest.flat()).toHaveLength(1_000);
});
