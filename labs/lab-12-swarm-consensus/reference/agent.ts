/** The reference's agent for lab 12 (swarm consensus), with the same exports as the learner's `agent.ts`. */
import { MEMBERS_MAX } from '#reference/layers/swarm/quorum.ts';
import type { Memory, StateId, Vote } from '../given.ts';
import { decidedBy } from './quorum.ts';

export const vouch = ({ vouched, states }: Memory): StateId | undefined => vouched ?? states[0];

export const accepts = ({ votes }: Memory, votesMin: number): StateId | undefined =>
  decidedBy(votes, MEMBERS_MAX, votesMin)[0];

export const tells = ({ votes }: Memory): readonly Vote[] => votes;
