/**
 * An example of your own tests. In a terminal, `npm run lab 12 test`
 * runs every file NAME.test.ts of this folder.
 */
import { expect, test } from 'vitest';
import {
  unsafeChance,
  type Memory,
} from '#given/lab-12-swarm-consensus';
import { accepts, tells, vouch } from './agent.ts';
import { committee, convinces, votesMin } from './quorum.ts';

const state = '81c05e6d';
const votes = [0, 1, 2, 3].map((voter) => ({ voter, state }));

test('an agent votes for its state, and decides on four votes', () => {
  expect(vouch({ states: [state], votes: [] })).toBe(state);

  const memory: Memory = { states: [state], votes, vouched: state };
  expect(accepts(memory, votesMin(4))).toBe(state);
  expect(tells(memory, 0)).not.toEqual([]);
});

test('all four votes are a certificate, and one vote is not', () => {
  expect(convinces(state, votes, 4)).toBe(true);
  expect(convinces(state, votes.slice(0, 1), 4)).toBe(false);
});

test('a committee is rarely unsafe if 100 of 1 000 agents lie', () => {
  expect(
    unsafeChance(1_000, 100, committee(1_000, 100)),
  ).toBeLessThanOrEqual(1 / 10_000);
});
