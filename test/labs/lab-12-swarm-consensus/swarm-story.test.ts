/**
 * The swarms that a graft plays before its nodes start find wrong agents. harness/graft/every-graft.long.test.ts plays
 * the solution.
 */
import { expect, it } from 'vitest';
import type { Memory, Vote } from '#given/lab-12-swarm-consensus';
import { swarmStory } from '#labs/lab-12-swarm-consensus/swarm-story.ts';
import * as agent from '#solutions/lab-12-swarm-consensus/agent.ts';
import * as quorum from '#solutions/lab-12-swarm-consensus/quorum.ts';

const tell = async (own: object = {}): Promise<readonly string[]> => {
  const said: string[] = [];
  const parts = { quorum: { ...quorum, ...own }, agent: { ...agent, ...own } };
  await swarmStory.tell(parts, (line) => said.push(line));
  return said;
};

it('ends where a majority lets three of ten liars split a swarm', async () => {
  const votesMin = (members: number) => Math.floor(members / 2) + 1;
  await expect(tell({ votesMin })).rejects.toThrow(
    'your agents decide on two states of one version',
  );
});

it('ends where some agents are left behind', async () => {
  // Once it has heard of a second vote, such an agent counts none of the two.
  const accepts = ({ states, votes }: Memory, votesMin: number) => {
    const isHonest = ({ voter }: Vote) =>
      new Set(votes.flatMap((each) => (each.voter === voter ? each.state : []))).size < 2;
    return states.find(
      (id) => votes.filter((vote) => vote.state === id && isHonest(vote)).length >= votesMin,
    );
  };
  await expect(tell({ accepts })).rejects.toThrow('some of your agents have decided nothing');
});

it('ends where nobody decides', async () => {
  const accepts = () => undefined;
  await expect(tell({ accepts })).rejects.toThrow('some of your agents have decided nothing');
});
