/**
 * Peer exchange: members learn each other's addresses by gossip, so that no single node has to stay online.
 *
 * A member publishes a note whose text is its addresses, separated by spaces. The member's note with the highest
 * sequence counts, and an empty note withdraws the addresses. Only members whose key is neither replaced nor frozen may
 * read and write these notes.
 */
import type { Did, Topic } from './identifiers.ts';
import { RETENTION_DEFAULT, type TopicPolicy } from './topics.ts';

/** The topic of the notes. It belongs to the node: operators cannot open it, and do not see it among their topics. */
export const ADDRESS_TOPIC: Topic = 'murmuration:addresses';

/**
 * The policy of the topic. A note is valid until its author's addresses change, so in practice only the number of
 * records is limited. Membership decides who may take part. No access rule can express that, so
 * `node/access/access.ts` checks it.
 */
export const ADDRESS_POLICY: TopicPolicy = {
  topic: ADDRESS_TOPIC,
  access: { access: 'Private', allowed: [] },
  scope: 'network',
  retention: { ...RETENTION_DEFAULT, ageMsMax: 3_650 * 86_400_000 },
};

/** Maximum number of addresses of one member. Further ones in a note are ignored. */
export const MEMBER_ADDRESSES_MAX = 4;
/** The number of members to which a node tries to stay connected. */
export const NEIGHBOURS = 3;
/** Maximum number of dials to learned addresses in any minute. */
export const DIALS_PER_MINUTE_MAX = 30;
/** Maximum number of addresses that `PeerExchange.forget` blocks. At this limit, a new one replaces the oldest. */
export const FORGOTTEN_MAX = 256;

/** Returns the addresses at which others can dial this node now, the most useful first. It must not reject. */
export type OwnAddresses = () => Promise<readonly string[]>;

/**
 * The peer exchange of a node, which is off until `start` is called. The caller must wait until the node listens, and
 * must call at most one of `start` and `withdraw`.
 */
export interface PeerExchange {
  /** Learns addresses, and dials members. With `ownAddresses`, the node also publishes its own whenever they change. */
  start(ownAddresses?: OwnAddresses): void;
  /** Withdraws the addresses of this node, if it has ever published any. It dials nobody. */
  withdraw(): void;
  /** The other members that this node may dial, and their addresses. Empty while peer exchange is off. */
  addresses(): ReadonlyMap<Did, readonly string[]>;
  /** The same for a node that is not running, and that would listen at this address. */
  storedAddresses(listening: string): ReadonlyMap<Did, readonly string[]>;
  /** Whether another node's note has this address, and `forget` has not blocked it. The node need not be running. */
  hasLearned(address: string): boolean;
  /**
   * Blocks an address, so that no note makes the node dial it. Resolves when that is durable, or rejects with a
   * `Fault`.
   */
  forget(address: string): Promise<void>;
}
