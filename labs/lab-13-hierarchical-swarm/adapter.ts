/**
 * Makes the hierarchy of the swarm of the learner's functions: lists of agents become an overlay, which both engines
 * play. The reference computes what an overlay costs.
 */
import { create as createReference } from '#reference/layers/hierarchy/hierarchy.ts';
import type { Adapter } from '../checkpoint.ts';
import { functionsOf } from './parts.ts';
import { rankBy } from './given.ts';
import { overlayOf } from './swarm.ts';

export const adapter: Adapter = (parts) => {
  const { levels } = functionsOf(parts);
  return {
    hierarchy: () => ({
      ...createReference(),
      overlay: ({ agents, groupSize, ambassadors, seed }) =>
        overlayOf(agents, levels(agents, { size: groupSize, ambassadors }, rankBy(seed))),
    }),
  };
};
