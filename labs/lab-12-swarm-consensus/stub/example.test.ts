/** An example of your own tests. Run every file NAME.test.ts of this folder with: npm run lab 12 test */
import { expect, test } from 'vitest';
import { unsafeChance, type Memory } from '#given/lab-12-swarm-consensus';
import { accepts, tells, vouch } from './agent.ts';
import { committee, convinces, votesMin } from './quorum.ts';

const state = '81c05e6d';
const votes = [0, 1, 2, 3].map((voter) => ({ voter, state }));

test('an agent votes for its only state, and decides when all four members have voted', () => {
  expect(vouch({ states: [state], votes: [] })).toBe(state);

  const memory: Memory = { states: [state], votes, vouched: state };
  expect(accepts(memory, votesMin(4))).toBe(state);
  expect(tells(memory, 0)).not.toEqual([]);
});

test('the votes of all members are a certificate, and one vote is not', () => {
  expect(convinces(state, votes, 4)).toBe(true);
  expect(convinces(state, votes.slice(0, 1), 4)).toBe(false);
});

test('a committee for 1 000 agents, 100 of them Byzantine, is rarely unsafe', () => {
  expect(unsafeChance(1_000, 100, committee(1_000, 100))).toBeLessThanOrEqual(1 / 10_000);
});
