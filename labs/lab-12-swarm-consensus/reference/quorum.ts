/**
 * The reference's quorum size, vote count and committee size for lab 12 (swarm consensus). It has the interface of the
 * learner's `quorum.ts`, and also exports `decidedBy` for `agent.ts`.
 */
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import { smallestCommittee } from '#reference/swarm/sizing/committee.ts';
import { createTally } from '#reference/layers/swarm/tally.ts';
import type { StateId, Vote } from '../given.ts';

/** The highest probability of a committee with too many Byzantine members that the reference accepts. */
const CHANCE_MAX = 1e-9;
const [EPOCH, VERSION] = [0, 1];

export const votesMin = (members: number): number => quorumOf(members).votesMin;

/** Returns the states for which at least `enough` members have voted. */
export const decidedBy = (
  votes: readonly Vote[],
  members: number,
  enough: number,
): readonly StateId[] => {
  const tally = createTally({ members, votesMin: enough });
  for (const { voter, state } of votes) {
    tally.add({ epoch: EPOCH, version: VERSION, id: state, voter });
  }
  return tally.decided(EPOCH, VERSION);
};

export const convinces = (state: StateId, votes: readonly Vote[], members: number): boolean =>
  decidedBy(votes, members, votesMin(members)).includes(state);

export const committee = (agents: number, liarsMax: number): number => {
  const found = smallestCommittee({ agents, liars: liarsMax, chanceMax: CHANCE_MAX });
  return found.ok ? found.value : agents;
};
