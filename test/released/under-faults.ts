/** One simulated run of old and new nodes, with the faults of a plan. */
import { referenceLayers } from '#reference/layers/layers.ts';
import type { Plan } from '#reference/sim/nemesis/plan.ts';
import { simulate } from '#reference/sim/simulation.ts';
import { mixture } from '#test/support/mixed.ts';

/** Gives the verdict, the broken laws, and what honest nodes refused from each other. */
export const underFaults = async (plan: Plan) => {
  const { options, refusals, members } = await mixture();
  const { verdict, violations } = await simulate({
    plan,
    layersOf: () => referenceLayers,
    ...options,
  });
  // It is right to refuse what a liar sends.
  const ofHonest = refusals.filter(({ peer }) => plan.liars === 0 || members.has(peer));
  return { verdict, violations, refusals: ofHonest };
};
