/**
 * The map from each open topic of a node to its instance of the gossip layer. The node changes this map when a topic is
 * opened or closed.
 */
import type { Gossip } from '#contracts/gossip.ts';
import type { Topic } from '#contracts/identifiers.ts';

export type Gossips = ReadonlyMap<Topic, Gossip>;

/** The gossip of one topic. Throws if the topic is not open, because that is a bug of the caller. */
export const gossipOf = (gossips: Gossips, topic: Topic): Gossip => {
  const gossip = gossips.get(topic);
  if (!gossip) throw new Error(`topic ${topic} is not open`);
  return gossip;
};
