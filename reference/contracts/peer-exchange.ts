/**
 * Peer exchange: members learn each other's addresses by gossip, so that no single node has to stay on.
 *
 * A member publishes a note whose text is its addresses, separated by spaces. Its note with the highest sequence counts,
 * and an empty one withdraws the addresses. Only members whose key is neither replaced nor frozen read and write there.
 */
import type { Did, Topic } from './identifiers.ts';
import { RETENTION_DEFAULT, type TopicPolicy } from './topics.ts';

/** The topic of the notes. It belongs to the node: operators cannot open it, and do not see it among their topics. */
export const ADDRESS_TOPIC: Topic = 'murmuration:addresses';

/**
 * A note is valid until its author moves, so only their number limits the records. Who may take part is decided by
 * membership, which no rule of access can express (`node/peer-exchange/participants.ts`).
 */
export const ADDRESS_POLICY: TopicPolicy = {
  topic: ADDRESS_TOPIC,
  access: { access: 'Private', allowed: [] },
  scope: 'network',
  retention: { ...RETENTION_DEFAULT, ageMsMax: 3_650 * 86_400_000 },
};

/** Maximum number of addresses of one member. Further ones in a note are ignored. */
export const MEMBER_ADDRESSES_MAX = 4;
/** With so many members a node wants a link. */
export const NEIGHBOURS = 3;
/** Maximum number of dials of learned addresses in any minute. */
export const DIALS_PER_MINUTE_MAX = 30;
/** Maximum number of addresses that stay forgotten. A further one replaces the oldest. */
export const FORGOTTEN_MAX = 256;

/** The addresses at which others can dial this node now, the most useful first. Must not reject. */
export type OwnAddresses = () => Promise<readonly string[]>;

/** Peer exchange is off until `start` is called. Call at most one of `start` and `withdraw`, once the node listens. */
export interface PeerExchange {
  /** Learns addresses, and dials members. With `ownAddresses`, the node also publishes its own whenever they change. */
  start(ownAddresses?: OwnAddresses): void;
  /** If this node has ever published addresses, it withdraws them. It dials nobody. */
  withdraw(): void;
  /** The other members that this node may dial, and their addresses. Empty while peer exchange is off. */
  addresses(): ReadonlyMap<Did, readonly string[]>;
  /** Whether another node's note has this address, and it is not forgotten. A node need not run to answer this. */
  hasLearned(address: string): boolean;
  /** Never dials this address because of a note. Resolves when that is durable, or rejects with a `Fault`. */
  forget(address: string): Promise<void>;
}
