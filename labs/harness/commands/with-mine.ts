/** The words `with mine` of `npm run lab`: chooses the learner's other labs whose layers replace the reference's. */
import { referenceLayers } from '#reference/layers/layers.ts';
import { LABS, type Lab } from '#labs/catalog.ts';
import type { Naming } from '../naming.ts';
import type { CommandContext } from '../context/context.ts';
import { hanging } from '../context/layout.ts';
import { mineOf } from '../context/places.ts';
import { isOfNode } from '../graft/layer-labs.ts';
import { progressOf, statusOf } from '../learner/progress.ts';

/** Every layer of a node. */
export const NODE = Object.keys(referenceLayers);

/** The learner's other labs that build one of these layers, and passed when they were last graded. */
export const othersOf = (
  lab: Lab,
  layers: readonly string[],
  { places, state }: CommandContext,
): readonly Naming[] =>
  LABS.filter(
    (other) =>
      other !== lab &&
      other.adapter !== undefined &&
      layers.includes(other.layer) &&
      statusOf(progressOf(other, { places, state })) === 'yours',
  ).map((other) => ({ lab: other, subject: mineOf(places, other) }));

/** Describes which of the other layers are the learner's, and which are the reference's. */
export const otherLayers = (
  lab: Lab,
  layers: readonly string[],
  others: readonly Lab[],
): string[] => {
  const mine = others.map(({ layer, number }) => `${layer} (lab ${number})`);
  const taken = new Set([lab, ...others].map(({ layer }) => layer));
  const rest = layers.filter((layer) => !taken.has(layer));
  const yours = mine.length === 0 ? [] : [`your ${mine.join(', ')}`];
  const references = rest.length === 0 ? [] : [`the reference for ${rest.join(', ')}`];
  const offer = `; npm run lab ${lab.number} graft with mine puts all your layers into a node`;
  const none = `its checks run no other layer${isOfNode(lab) ? offer : ''}`;
  return hanging('with mine  ', [...yours, ...references].join('; ') || none);
};
