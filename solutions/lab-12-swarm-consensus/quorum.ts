/** Quorums: two of them share an honest member. */
import { unsafeChance, type StateId, type Vote } from '#given/lab-12-swarm-consensus';

export const votesMin = (members: number): number => {
  const faultyMax = Math.floor((members - 1) / 3);
  return Math.floor((members + faultyMax) / 2) + 1;
};

export const convinces = (state: StateId, votes: readonly Vote[], members: number): boolean => {
  const right = votes.filter((vote) => vote.state === state && vote.voter < members);
  return new Set(right.map(({ voter }) => voter)).size >= votesMin(members);
};

/** The smallest number that is safe enough. */
export const committee = (agents: number, faultyMax: number): number => {
  let voters = 1;
  while (unsafeChance(agents, faultyMax, voters) > 1e-4) voters++;
  return voters;
};
