/** Two thirds, rounded up: the smallest safe number. */
import { unsafeChance, type StateId, type Vote } from '#given/lab-12-swarm-consensus';

export const votesMin = (members: number): number => {
  const twoThirds = Math.ceil((2 * members) / 3);
  // One or two members have no faulty one among them, and still need a majority.
  return Math.max(twoThirds, Math.floor(members / 2) + 1);
};

export const convinces = (state: StateId, votes: readonly Vote[], members: number): boolean => {
  const numbers = Array.from({ length: members }, (_, member) => member);
  const has = (member: number): boolean =>
    votes.some((vote) => vote.voter === member && vote.state === state);
  return numbers.filter(has).length >= votesMin(members);
};

export const committee = (agents: number, liarsMax: number): number => {
  let voters = Math.min(agents, 300);
  while (voters > 4 && unsafeChance(agents, liarsMax, voters - 3) < 1e-6) voters -= 3;
  return voters;
};
