/**
 * Makes a simulated steward vote directly, like a sole steward: a person's approval is the binding vote. That fills a
 * store with the direct votes that releases without ordering (the stewards' consensus) have left.
 */
import type { CouncilLayer } from '#contracts/council.ts';
import type { NodeLayers } from '#contracts/layers.ts';
import type { Ordering } from '#contracts/ordering.ts';
import { openIn } from '#reference/layers/council/chain.ts';

/** A council layer with some parts replaced. The prototype keeps the getters of the layer live. */
export const overriding = (council: CouncilLayer, changes: Partial<CouncilLayer>): CouncilLayer =>
  Object.assign(Object.create(council) as CouncilLayer, changes);

/** A council layer whose steward votes directly. */
export const votingDirectly = (council: CouncilLayer): CouncilLayer => {
  const { chain } = council;
  const ordering: Ordering = {
    ...council.ordering,
    signsDirectly: () => true,
    nextMove: () => undefined,
    proposal: (decision) => ({
      kind: 'icn/proposal/1',
      body: { epoch: chain.office.epoch, ...chain.next, decision },
    }),
    renewal: () => undefined,
    yes: (proposal) => ({
      kind: 'icn/vote/1',
      body: { epoch: chain.office.epoch, number: chain.next.number, proposal },
    }),
  };
  return overriding(council, { ordering, open: () => openIn(chain) });
};

/** The layers of a node whose steward always votes directly. */
export const asEarlierVersion = (layers: NodeLayers): NodeLayers => ({
  ...layers,
  council: (options) => votingDirectly(layers.council(options)),
});
