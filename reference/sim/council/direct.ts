/**
 * Makes a simulated steward vote directly, as the versions before ordering (the stewards' consensus) do: a person's
 * approval is the binding vote, and the node does not announce that it can order.
 */
import type { CouncilLayer } from '#contracts/council.ts';
import type { NodeLayers } from '#contracts/layers.ts';
import type { Ordering } from '#contracts/ordering.ts';
import { openIn } from '#reference/layers/council/chain.ts';

/** A council layer with some parts replaced. The prototype keeps the getters of the layer live. */
export const overriding = (council: CouncilLayer, changes: Partial<CouncilLayer>): CouncilLayer =>
  Object.assign(Object.create(council) as CouncilLayer, changes);

/** A council layer whose steward votes directly while `isDirect` holds, by default always. */
export const votingDirectly = (
  council: CouncilLayer,
  isDirect: () => boolean = () => true,
): CouncilLayer => {
  const { chain, ordering: real } = council;
  const ordering: Ordering = {
    ...real,
    mode: () => (isDirect() ? 'direct' : real.mode()),
    proposesDirectly: () => isDirect() || real.proposesDirectly(),
    announcement: () => (isDirect() ? undefined : real.announcement()),
    nextMove: (input) => (isDirect() ? undefined : real.nextMove(input)),
    proposal(decision, origin) {
      const body = { epoch: chain.office.epoch, ...chain.next, decision };
      return isDirect() ? { kind: 'icn/proposal/1', body } : real.proposal(decision, origin);
    },
    renewal: (decision) => (isDirect() ? undefined : real.renewal?.(decision)),
    yes(proposal, origin) {
      const body = { epoch: chain.office.epoch, number: chain.next.number, proposal };
      return isDirect() ? { kind: 'icn/vote/1', body } : real.yes(proposal, origin);
    },
  };
  return overriding(council, {
    ordering,
    open: () => (isDirect() ? openIn(chain) : council.open()),
  });
};

/** The layers of a node whose steward always votes directly. */
export const asEarlierVersion = (layers: NodeLayers): NodeLayers => ({
  ...layers,
  council: (options) => votingDirectly(layers.council(options)),
});
