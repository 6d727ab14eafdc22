/** The clock of a node, as its answers and events report it. */
import type { Node } from '#contracts/node.ts';
import type { ClockView } from '#contracts/surroundings.ts';
import { nameOf } from './people.ts';

/**
 * How far this node's clock is ahead, the names of the peers that show this difference, and whether this clock is
 * certainly the wrong one.
 */
export const clockView = (node: Node, { aheadMs, peers, isSure }: ClockView) => ({
  aheadMs: aheadMs ?? null,
  peers: peers.map((peer) => nameOf(peer, node.network.genesis)),
  sure: isSure,
});
