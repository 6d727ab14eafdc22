/**
 * The types with which a node compares its replica of a topic with the records that its peers are known to hold.
 *
 * All information about a peer comes from the peer's messages, so it is unverified and may be out of date.
 */
import type { VectorClock } from './clock.ts';
import type { Did, RecordId, Topic } from './identifiers.ts';
import type { Knowledge } from './knowledge.ts';
import type { SubscriptionStatus } from './messages.ts';
import type { SignedRecord } from './records.ts';

/** The version vector of a peer: its last digest, raised by the records that it has confirmed since. */
export interface PeerVector {
  readonly clock: VectorClock;
  /** The time since that digest arrived. */
  readonly ageMs: number;
  /** Whether the digest had no room for all authors. If so, an absent author does not mean a counter of 0. */
  readonly isPartial: boolean;
  /** The counters equal this node's, but the records differ. Only a fork causes that. */
  readonly hasOtherBranch: boolean;
}

/** The subscriptions between this node and a connected peer, in one topic. */
export interface SubscriptionView {
  /** This node's answer to the peer. Undefined if the peer does not ask for the topic. */
  readonly ofPeer: 'subscribed' | 'full' | undefined;
  /** The peer's answer to this node. Undefined while there is none. */
  readonly ofSelf: SubscriptionStatus | undefined;
}

/**
 * How a rate limit has held up the records of a topic.
 *
 * - `delivery_dropped`: this node dropped a message in which the peer sent records.
 * - `request_held`: this node dropped or deferred a request of the peer.
 * - `pull_deferred`: the peer asked this node to pull later.
 */
export type Throttle = 'delivery_dropped' | 'request_held' | 'pull_deferred';

/** This node's information about one peer in one topic. */
export interface PeerReplica {
  /**
   * The peer's version vector, or undefined before its first digest. It is kept when the connection ends, but not
   * across a restart.
   */
  readonly vector: PeerVector | undefined;
  readonly mayRead: boolean;
  readonly subscription: SubscriptionView;
  /** The milliseconds since each kind of `Throttle` last happened on this connection. */
  readonly throttledMsAgo: ReadonlyMap<Throttle, number>;
  /**
   * Whether the peer has shown that it holds this record. A later record of the same chain also proves that, if the
   * chain has no fork and the topic keeps all its records.
   */
  holds(record: SignedRecord): boolean;
}

/** An open topic. */
export interface Replica {
  /** The name that people use. Private topics of different openers may share it. */
  readonly name: Topic;
  readonly opener: Did | undefined;
  /** Whether the topic keeps all its records. */
  readonly isDurable: boolean;
  readonly knowledge: Knowledge;
  /** Reads a held record. */
  read(id: RecordId): SignedRecord;
  /** The records that wait for a parent or a certificate. Empty if a learner's gossip cannot list them. */
  waiting(): readonly SignedRecord[];
  readonly waitingCount: number;
  mayPublish(author: Did): boolean;
  at(peer: Did): PeerReplica;
  /**
   * Asks these peers whether they hold a record that this node holds, until each has answered or the timeout expires.
   * Resolves with the peers that have answered that they lack it. Rejects as `sync` does.
   */
  probe(id: RecordId, peers: readonly Did[], timeoutMs: number): Promise<readonly Did[]>;
}

/** A difference between this node and a connected peer that anti-entropy should have repaired by now. */
export interface Lag {
  readonly peer: Did;
  readonly topic: Topic;
  /** The side that lacks records. */
  readonly behind: 'peer' | 'self';
  readonly durationMs: number;
}

/** The methods of a node that compare its records with those of its peers. */
export interface NodeReplicas {
  /**
   * The open topics, except the internal topic of peer exchange. A private topic is open only on the nodes of its
   * readers.
   */
  replicas(): readonly Replica[];
  /** The lags in the ledgers and in the topic of the council. Sends nothing. */
  lags(): readonly Lag[];
}
