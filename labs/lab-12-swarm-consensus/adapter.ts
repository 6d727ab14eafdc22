/**
 * The adapter of lab 12 (swarm consensus): builds the node's swarm layer with the learner's `votesMin`, the size of a
 * quorum. The node refuses a smaller quorum for its stewards, the members who vote on certificates. The tally, the
 * Merkle tree and the ids of states come from the reference.
 */
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import { create as createReference } from '#reference/layers/swarm/swarm.ts';
import type { Adapter } from '../checkpoint.ts';
import { functionsOf } from './parts.ts';

export const adapter: Adapter = (parts) => {
  const { votesMin } = functionsOf(parts);
  return {
    swarm: () => ({
      ...createReference(),
      quorum: (members) => ({ ...quorumOf(members), votesMin: votesMin(members) }),
    }),
  };
};
