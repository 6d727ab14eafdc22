/**
 * The adapter of lab 13 (hierarchical swarm): builds the hierarchy layer from the learner's `levels`. Its lists of
 * agents become an overlay, on which both engines of the swarm simulator can run. The reference computes the traffic of
 * an overlay.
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
