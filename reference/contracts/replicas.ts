/**
 * Replicas: the records of a topic on this node, compared with what its peers are known to hold.
 *
 * All that is known about a peer comes from its messages, so it is the peer's claim, and it has an age.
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
  /** The digest had no room for all authors, so an absent author does not mean 0. */
  readonly isPartial: boolean;
  /** The counters equal this node's, but the records differ. Only a fork causes that. */
  readonly hasOtherBranch: boolean;
}

/** The subscriptions between this node and a linked peer, in one topic. */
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

/** What this node knows about one peer in one topic. */
export interface PeerReplica {
  /** Undefined before the first digest. It stays when the link ends, but not over a restart. */
  readonly vector: PeerVector | undefined;
  readonly mayRead: boolean;
  readonly subscription: SubscriptionView;
  /** The time since each kind last happened on this link. */
  readonly throttledMsAgo: ReadonlyMap<Throttle, number>;
  /** Whether the peer has shown this record, or one that follows it in a chain without a fork. */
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
   * Asks these peers whether they hold a record that this node holds, until each has answered or the time is over.
   * Resolves with those that have answered that they lack it. Rejects as `sync` does.
   */
  probe(id: RecordId, peers: readonly Did[], timeoutMs: number): Promise<readonly Did[]>;
}

/** A difference to a linked peer that anti-entropy should have repaired by now. */
export interface Lag {
  readonly peer: Did;
  readonly topic: Topic;
  /** The side that lacks records. */
  readonly behind: 'peer' | 'self';
  readonly durationMs: number;
}

/** The members of a node that compare it with its peers. */
export interface NodeReplicas {
  /** The open topics that people can name. A private topic is open only on its readers. */
  replicas(): readonly Replica[];
  /** The lags in the ledgers and in the topic of the council. Sends nothing. */
  lags(): readonly Lag[];
}
