/** The clock of a node, as its answers and events report it. */
import type { Node } from '#contracts/node.ts';
import type { ClockView } from '#contracts/surroundings.ts';
import { nameOf } from './people.ts';

/** How far our clock is ahead, the names of those who say so, and whether ours is the wrong one. */
export const clockView = (node: Node, { aheadMs, peers, isSure }: ClockView) => ({
  aheadMs: aheadMs ?? null,
  peers: peers.map((peer) => nameOf(peer, node.network.genesis)),
  sure: isSure,
});
