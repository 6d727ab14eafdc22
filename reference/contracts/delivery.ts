/**
 * Delivery: whether the payments of a node have reached another node.
 *
 * A payment is _unconfirmed_ until a message or a record of a peer shows that the peer holds it. Sending confirms
 * nothing, because a connection can be dead. An unconfirmed payment may therefore have arrived.
 */
import type { Did, RecordId, Topic } from './identifiers.ts';

/** The result of an exchange with the connected peers. */
export interface SyncReport {
  /** True if a peer has answered, and both `ahead` and `unconfirmedIn` are empty. */
  readonly isComplete: boolean;
  /** The connected members that have answered during the exchange, and serve this node. */
  readonly answered: readonly Did[];
  /** The connected peers that refuse this node the ledgers, because they do not know its key as a member's. */
  readonly refusing: readonly Did[];
  /** The connected peers that claim to have records which this node lacks. */
  readonly ahead: readonly Did[];
  /** The topics in which records of this node still wait for a peer's confirmation. */
  readonly unconfirmedIn: readonly Topic[];
}

/**
 * The delivery functions of a node. Those that wait reject with the fault `node_not_running` if the node stops first.
 */
export interface NodeDelivery {
  /** The unconfirmed payments of this node's key in a ledger, even if the node has stopped following that currency. */
  unconfirmed(topic: Topic): ReadonlySet<RecordId>;
  /**
   * Waits until all records that this node has signed in ledgers so far are confirmed. Resolves with false on timeout.
   */
  waitForDelivery(timeoutMs: number): Promise<boolean>;
  /**
   * Waits until this node and its peers have exchanged the records of all topics, or until the timeout. If this node is
   * no member, the wait ends a moment after its peers have refused it.
   */
  sync(timeoutMs: number): Promise<SyncReport>;
}
