/** Lists the lags for `network.status`: the linked peers that stay behind this node, or ahead of it. */
import type { Node } from '#contracts/node.ts';
import { nameIn } from './findings.ts';

export const lagViews = (node: Node) =>
  node.lags().map(({ peer, topic, behind, durationMs }) => ({
    peer: nameIn(node, peer),
    topic,
    behind,
    durationMs: Math.round(durationMs),
  }));
