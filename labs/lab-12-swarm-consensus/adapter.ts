/**
 * The swarm layer of a node with the learner's quorum. It decides how many stewards a certificate takes. The tally, the
 * Merkle tree and the names of states are those of the reference.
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
