/** The largest quorum that crashed members cannot stop, and the largest committee that passes. */
import type { StateId, Vote } from '#given/lab-12-swarm-consensus';

export const votesMin = (members: number): number => members - Math.floor((members - 1) / 3);

export const convinces = (state: StateId, votes: readonly Vote[], members: number): boolean => {
  const voters = new Set<number>();
  for (const vote of votes) {
    if (vote.state === state && vote.voter < members) voters.add(vote.voter);
  }
  return voters.size >= votesMin(members);
};

export const committee = (): number => 500;
