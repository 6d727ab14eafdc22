/** The adapter of lab 07 (gossip): the learner's `create` makes a whole gossip layer, so the node uses it unchanged. */
import type { CreateGossip } from '#contracts/gossip.ts';
import type { Adapter } from '../checkpoint.ts';

export const adapter: Adapter = ({ gossip }) => ({ gossip: gossip!['create'] as CreateGossip });
