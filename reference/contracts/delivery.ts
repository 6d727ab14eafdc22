/**
 * Delivery: whether the payments of a node have reached another node.
 *
 * A payment is _unconfirmed_ until a message or a record of a peer shows that the peer holds it. Sending confirms
 * nothing, because a link can be dead. An unconfirmed payment may therefore have arrived.
 */
import type { Did, RecordId, Topic } from './identifiers.ts';

/** The result of an exchange with the linked peers. */
export interface SyncReport {
  /** True if a peer has answered, and both `ahead` and `unconfirmedIn` are empty. */
  readonly isComplete: boolean;
  /** The linked peers that have answered during the exchange. */
  readonly answered: readonly Did[];
  /** The linked peers that claim records which this node lacks. */
  readonly ahead: readonly Did[];
  /** The topics with own records that still wait for a peer. */
  readonly unconfirmedIn: readonly Topic[];
}

/** The waits reject with the Fault `node_not_running` if the node stops first. */
export interface NodeDelivery {
  /** The unconfirmed payments of this node's key in a ledger, also in that of a currency that it has left. */
  unconfirmed(topic: Topic): ReadonlySet<RecordId>;
  /** Waits until all that this node has signed in ledgers so far is confirmed. False after the timeout. */
  waitForDelivery(timeoutMs: number): Promise<boolean>;
  /** Waits until this node and its peers have exchanged the records of all topics, or until the timeout. */
  sync(timeoutMs: number): Promise<SyncReport>;
}
