/** `versus` compares what is settled. What an agent signs first, and who votes, is the learner's decision. */
import { expect, it } from 'vitest';
import type { Memory, Vote } from '#given/lab-12-swarm-consensus';
import { checkpoint } from '#labs/lab-12-swarm-consensus/checkpoint.ts';
import { createRandom } from '#reference/sim/random.ts';
import * as quorum from '#solutions/lab-12-swarm-consensus/wheats/honest-alone/quorum.ts';
import * as agent from '#solutions/lab-12-swarm-consensus/wheats/maps/agent.ts';

const { versus, reference } = checkpoint;
const random = createRandom('alike');
const inputs = versus!.inputs({ random, own: random });
const pointsBy = (own: object) => {
  const parts = { quorum: { ...quorum }, agent: { ...agent, ...own } };
  return inputs.map((input) => versus!.observe(parts, input).points);
};
const expected = inputs.map((input) => versus!.observe(reference, input).points);

it('shows no difference between two correct programs', () => {
  expect(pointsBy({})).toEqual(expected);
});

it('shows an agent that waits for one vote more', () => {
  const accepts = (memory: Memory, votesMin: number) => agent.accepts(memory, votesMin + 1);
  expect(pointsBy({ accepts })).not.toEqual(expected);
});

it('shows an agent that does not count the votes of liars', () => {
  const accepts = ({ votes, ...memory }: Memory, votesMin: number) => {
    const isHonest = ({ voter, state }: Vote) =>
      !votes.some((other) => other.voter === voter && other.state !== state);
    return agent.accepts({ ...memory, votes: votes.filter(isHonest) }, votesMin);
  };
  expect(pointsBy({ accepts })).not.toEqual(expected);
});
