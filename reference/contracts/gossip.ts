/**
 * Layer 7, gossip: delivers every record of a topic to every subscribed node, once and in causal order.
 *
 * - **Push:** a node announces a new record to a few peers. Each peer that receives the record for the first time
 *   announces it to a few more. Push is fast, but it can lose records.
 * - **Pull:** each node periodically sends a digest of the records that it holds. A peer that lacks records asks for
 *   them. Pull is slow, but it finds every lost record.
 *
 * The layer is a state machine for one topic. It takes an input and the time, and returns effects. The node does the
 * work that is the same for all topics: it checks who may subscribe and read, and it splits messages into frames.
 */
import type { Effect } from './effects.ts';
import type { Did, Json, RecordId, Topic } from './identifiers.ts';
import type { Knowledge, Tip } from './knowledge.ts';
import type { TopicMessage } from './messages.ts';
import type { Packing } from './packing.ts';
import type { Records, SignedRecord } from './records.ts';
import type { Reconciliation } from './reconciliation.ts';
import type { Retention } from './topics.ts';
import type { Trust } from './trust.ts';

/** The settings of gossip. Times are in milliseconds. */
export interface GossipSettings {
  /** The time between two digests of a topic, before jitter is added. Default: 10 000. */
  readonly digestIntervalMs: number;
  /** Maximum random change of each interval, up or down, so that nodes do not send at once. Default: 2 000. */
  readonly digestJitterMs: number;
  /** While nothing changes, the interval doubles up to this value. Default: 80 000. */
  readonly digestIntervalMsMax: number;
  /** A peer gets at most one digest of a topic in this time, with a burst of two. Default: 5 000. */
  readonly digestSpacingMs: number;
  /** The timeout of a pull. Default: 5 000. */
  readonly pullTimeoutMs: number;
  /** If a request by id has no answer after this time, the next peer is asked. Default: 1 000. */
  readonly requestRetryMs: number;
  /**
   * An Announce contains records of up to this many canonical bytes, and only the ids of larger ones. Default: 8 192.
   */
  readonly pushBytesMax: number;
  /** The number of bytes that one pull asks for. Default: 1 048 576. */
  readonly pullBytesMax: number;
  /** Maximum number of records that wait for ancestors, per topic. One author may use a quarter. Default: 4 096. */
  readonly waitingMax: number;
}

/**
 * The last removed record of an author's chain, and the `floor` of that chain (see `Draft.floor`). Only a topic with a
 * retention, which removes old records, has marks.
 */
export interface ChainMark extends Tip {
  readonly floor: number;
}

/** Layer 7 for one topic. The node calls a method for each input, and performs the returned effects in order. */
export interface Gossip {
  /** The records that this node holds. Each was delivered, as were all its ancestors. */
  readonly knowledge: Knowledge;
  /** The number of records that wait for ancestors, and the ids of the missing ancestors. */
  waiting(): {
    readonly records: number;
    readonly missing: readonly RecordId[];
    /**
     * How many of the waiting records are by `self`, if any are. Their signatures are valid, so this node holds only a
     * part of its own chain.
     */
    readonly own?: number;
  };
  /** The waiting records, oldest first. Without this method, the command `node compare` cannot list them. */
  waitingRecords?(): readonly SignedRecord[];

  /**
   * Adds a record from the store. The caller must restore the records at start, in causal order, before any other
   * input.
   *
   * Throws if the record refers to a missing record or does not continue its chain, because then the store is damaged.
   *
   * In a topic with a retention, the record may refer to removed records. There, `depth` is the depth that the record
   * had before the node stopped.
   */
  restore(record: SignedRecord, depth?: number): void;

  /** Saves and reloads the layer's index of the held records. Without it, `restore` gets every record at start. */
  readonly packing?: Packing;

  /**
   * Restores a mark that `marks` returned before the node stopped, in a topic with a retention. The caller must call it
   * before `restore`.
   */
  restoreMark?(mark: ChainMark): void;

  /**
   * The marks that changed since the last call, in a topic with a retention. A deleted mark is undefined. The caller
   * must store the marks in the same commit as the change, so that peers do not resend removed records after a restart.
   */
  marks?(): ReadonlyMap<Did, ChainMark | undefined>;

  /** Starts the timers. The caller must have restored all records first. */
  start(now: number): readonly Effect[];

  /** Stores, delivers and pushes a new record that this node has signed. */
  publish(now: number, record: SignedRecord): readonly Effect[];

  /** Adds records from a file. They are checked like records from a peer, and then announced. */
  import(now: number, records: readonly Json[]): readonly Effect[];

  /** Handles a peer that has subscribed to this topic and may read it. Sends that peer a digest. */
  joined(now: number, peer: Did): readonly Effect[];

  /** Forgets the state of a peer that has gone, whether or not it had joined. */
  left(now: number, peer: Did): readonly Effect[];

  /**
   * Handles a message from a peer, whether or not the peer has joined.
   *
   * If the message asks for records, the caller must have checked that the peer may read the topic. It must also have
   * reduced the requested bytes to the budget of the peer's trust class.
   */
  receive(now: number, peer: Did, message: TopicMessage): readonly Effect[];

  /** Handles the expiry of a timer that a `schedule` effect has set. */
  elapsed(now: number, timer: string): readonly Effect[];

  /**
   * Handles a certificate that has reached its quorum: admits the records that waited for it. An implementation in
   * which no record waits for a certificate can omit this method.
   */
  certified?(now: number, certificate: RecordId): readonly Effect[];
}

/** The retention of a topic, and the clock that decides when a record is too old. */
export interface TopicWindow {
  readonly retention: Retention;
  /** The current time in milliseconds since 1970, to compare with the timestamps of records. */
  readonly now: () => number;
  /** How far after `now` a record may be dated. By default, 10 minutes. */
  readonly aheadMsMax?: number | undefined;
}

/** The dependencies and options of layer 7 for one topic. */
export interface GossipOptions {
  readonly self: Did;
  readonly topic: Topic;
  readonly records: Records;
  readonly trust: Trust;
  readonly reconciliation: Reconciliation;
  /** Reads a stored record, even if its write is not committed. */
  readonly read: (id: RecordId) => SignedRecord | undefined;
  /** A uniform random number in `[0, 1)`. In the simulator, it comes from the seed. */
  readonly random: () => number;
  readonly settings: GossipSettings;
  /**
   * Whether something outside the topic refers to a record. By default, false for every record.
   *
   * Gossip normally keeps only two records of an author with the same `previous`. This limit does not apply to a record
   * for which `isNamed` is true, or on which a record of another author depends.
   */
  readonly isNamed?: (id: RecordId) => boolean;
  /**
   * Whether this node holds a quorum of votes for a certificate. By default, true for every certificate.
   *
   * If a record refers to a certificate without a quorum, the record waits as it would for an ancestor, within the same
   * limits. Gossip does not request the certificate, because certificates arrive in their own topic.
   */
  readonly isCertified?: (certificate: RecordId) => boolean;
  /** The retention of the topic, and a clock. If undefined, the topic keeps every record. */
  readonly window?: TopicWindow;
}

/** Makes layer 7 for one topic, without any records. No timer runs before `start`. */
export type CreateGossip = (options: GossipOptions) => Gossip;
