/** Follows the third hints word for word. */
import { unsafeChance, type StateId, type Vote } from '#given/lab-12-swarm-consensus';

// With f faulty members among n, a quorum must be larger than (n + f) / 2, and at most n - f. Any whole number in
// between is right.
export const votesMin = (members: number): number => members - Math.floor((members - 1) / 3);

// Leave out votes for other states, and voters whose number is not below members. Return whether at least
// votesMin(members) different voters are left.
export const convinces = (state: StateId, votes: readonly Vote[], members: number): boolean => {
  const left = votes.filter((vote) => vote.state === state).filter(({ voter }) => voter < members);
  return new Set(left.map(({ voter }) => voter)).size >= votesMin(members);
};

// Try the sizes from 1 upwards, and return the first one for which unsafeChance is at most 1 in 10 000.
export const committee = (agents: number, liarsMax: number): number => {
  for (let size = 1; ; size++) if (unsafeChance(agents, liarsMax, size) <= 1 / 10_000) return size;
};
