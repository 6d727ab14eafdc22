/**
 * The messages between nodes. `modules/manual/protocol.md` describes the protocol.
 *
 * Every message is one frame. This file lists every field, and a node refuses a message with any other field.
 *
 * Messages carry records as unverified `Json` values. The receiver checks each value separately, so one bad record does
 * not affect the other records of the message.
 */
import type { Did, Json, RecordId, Topic } from './identifiers.ts';
import type { HelloFacts } from './records.ts';

/** The name of the protocol. Both Hellos of a connection must contain it. */
export const PROTOCOL = 'icn/gossip/1';
/** Maximum number of records in one Announce, Response or PullResponse, and of ids in one Request. */
export const BATCH_MAX = 256;
/** Maximum number of authors in a version vector (`clock`) in a message. */
export const CLOCK_COMPONENTS_MAX = 1_024;
/** Maximum number of topics in one Subscribe, Unsubscribe or SubscribeAck. */
export const TOPICS_MAX = 256;
/**
 * The suffix of a Ping's nonce with which the sender asks for deltas (see `DigestOnLink`). The request is not a field
 * of its own, because earlier versions would refuse a new field.
 */
export const READS_DELTAS = '-deltasA';

/** The first message that each side sends on a connection. */
export interface Hello extends HelloFacts {
  readonly type: 'hello';
  /**
   * The sender can decompress frames, so the peer may compress long ones. This field is a request, and is not signed.
   */
  readonly inflates?: true;
}

/** The second message that each side sends on a connection: a signature over both Hellos and the channel binding. */
export interface HelloProof {
  readonly type: 'hello-proof';
  /** The nonce of the Hello that this message answers. */
  readonly nonce: string;
  readonly signature: string;
}

/** Checks that the peer is alive. The peer answers with a Pong. */
export interface Ping {
  readonly type: 'ping';
  /**
   * 16 bytes in base64url, new for every Ping.
   *
   * In a Hello and in a Ping, the bytes have the layout of a UUID of version 7: the sender's time in milliseconds since
   * 1970, then random bits. Nodes of earlier versions send only random bytes. A receiver accepts any 16 bytes.
   *
   * If the nonce of a Ping ends with `READS_DELTAS`, the sender accepts deltas (`DigestOnLink`).
   */
  readonly nonce: string;
  /** Reports that the sender has received a delta in this topic, but does not have the `base` of that delta. */
  readonly baseUnknown?: Topic;
}

/** The answer to a Ping, with the nonce of that Ping. */
export interface Pong {
  readonly type: 'pong';
  readonly nonce: string;
}

/** The sender subscribes to these topics. */
export interface Subscribe {
  readonly type: 'subscribe';
  readonly topics: readonly Topic[];
}

/** The sender ends its subscriptions to these topics. */
export interface Unsubscribe {
  readonly type: 'unsubscribe';
  readonly topics: readonly Topic[];
}

/** The result of a subscription, in order of precedence. */
export const SUBSCRIPTION_STATUSES = [
  'topic_unknown',
  'not_permitted',
  'full',
  'subscribed',
] as const;
/** One of `SUBSCRIPTION_STATUSES`. */
export type SubscriptionStatus = (typeof SUBSCRIPTION_STATUSES)[number];

/** The answer to a Subscribe, with a status for each topic. */
export interface SubscribeAck {
  readonly type: 'subscribe-ack';
  readonly topics: readonly { readonly topic: Topic; readonly status: SubscriptionStatus }[];
}

/** Pushes new records. Small records are sent whole, and large records only by id. */
export interface Announce {
  readonly type: 'announce';
  readonly topic: Topic;
  readonly records: readonly Json[];
  readonly ids: readonly RecordId[];
}

/** Asks for records by id, such as an announced record or a missing ancestor. */
export interface Request {
  readonly type: 'request';
  readonly topic: Topic;
  readonly ids: readonly RecordId[];
}

/** The answer to a Request. `missing` lists the requested ids that the sender does not hold. */
export interface Response {
  readonly type: 'response';
  readonly topic: Topic;
  readonly records: readonly Json[];
  readonly missing: readonly RecordId[];
}

/** Maximum size of a filter, in bits (8 KiB). */
export const FILTER_BITS_MAX = 65_536;
/** Maximum number of hash functions of one filter. */
export const FILTER_HASHES_MAX = 16;
/** Maximum number of id prefixes in one comparison, or in one list of differences. */
export const PREFIXES_MAX = 4_096;

/**
 * A Bloom filter of the ids that the sender holds. It also matches a few other ids (false positives). The false
 * positives depend on the salt. The sender chooses a new salt each time, so no id remains a false positive for ever.
 */
export interface Filter {
  /** 8 random bytes, base64url. */
  readonly salt: string;
  /** The size of the filter in bits: a power of two from 64 to `FILTER_BITS_MAX`. */
  readonly bits: number;
  /** The number of hash functions, from 1 to `FILTER_HASHES_MAX`. */
  readonly hashes: number;
  /** The number of ids in the filter, as the sender claims. */
  readonly count: number;
  /** The bits, in base64url. Bit `i` is bit `i % 8` of byte `i >> 3`, counted from the least significant bit. */
  readonly data: string;
}

/**
 * Describes the ids that the sender holds in some ranges. A range is the set of ids that begin with a prefix of hex
 * digits.
 *
 * - A branch has 16 hashes of 4 bytes, one for each next digit. The hash 0 means that there is no such id.
 * - A leaf has 3 bytes for each id.
 *
 * All values are in base64url. They are salted, so values that collide by chance differ the next time.
 */
export interface RangeClaims {
  readonly salt: string;
  readonly branches: { readonly [prefix: string]: string };
  readonly leaves: { readonly [prefix: string]: string };
}

/**
 * A summary of the records that the sender claims to hold. A receiver may ask for records because of a digest. It must
 * never skip a record because of one.
 */
export interface Digest {
  readonly type: 'digest';
  readonly topic: Topic;
  /** The version vector: for each author, the highest n for which the sender holds all records from 1 to n. */
  readonly clock: { readonly [author: Did]: number };
  readonly count: number;
  /** The SHA-256 of the sorted list of `(author, sequence, tip id)`, in 64 hex digits. */
  readonly fingerprint: string;
  /** Shows the receiver which records the sender lacks, if the version vectors do not show the difference. */
  readonly filter?: Filter;
  readonly nonce: string;
}

/**
 * A digest as it is sent in a frame. With `base`, it is a *delta*, which has only a part of the version vector. The
 * node restores the whole digest before it passes it to gossip.
 */
export interface DigestOnLink extends Digest {
  /**
   * The hash of a version vector that the receiver has sent on this connection. `clock` has only the counters that
   * differ from that vector.
   */
  readonly base?: string;
}

/** A range of sequence numbers of one author, both ends included. */
export interface SequenceRange {
  readonly author: Did;
  readonly from: number;
  readonly to: number;
}

/**
 * Asks for at most `maxBytes` of the records that the sender lacks. The request selects them in one of three ways:
 *
 * - `ranges`: the records in these ranges of sequence numbers.
 * - `filter`: all records that are not in the filter.
 * - `claims`: all records that the leaves do not list. For branches, the answer lists the ranges of ids that differ.
 *
 * A node that implements only `ranges` answers the other two ways without any records.
 */
export interface PullRequest {
  readonly type: 'pull-request';
  readonly topic: Topic;
  readonly ranges: readonly SequenceRange[];
  readonly filter?: Filter;
  readonly claims?: RangeClaims;
  readonly maxBytes: number;
  readonly nonce: string;
  /** The cursor of the last answer. Records up to this position are not sent again. */
  readonly cursor?: string;
}

/** The answer to a PullRequest, with records in causal order. It may take several frames. The last one has `done`. */
export interface PullResponse {
  readonly type: 'pull-response';
  readonly topic: Topic;
  readonly records: readonly Json[];
  /** No more frames of this answer follow. */
  readonly done: boolean;
  /** More records exist than fit into the budget. The receiver should ask again. */
  readonly truncated: boolean;
  /** The position of the last record in the order of the answer. */
  readonly cursor?: string;
  /** The requested records that the sender holds but cannot read at this moment. */
  readonly skipped?: readonly RecordId[];
  /** The answer to the `branches` of a request: the prefixes under which the two nodes hold different ids. */
  readonly differing?: readonly string[];
  /** The receiver has used up its budget, and gets no records now. It should ask again after this many milliseconds. */
  readonly waitMs?: number;
  readonly nonce: string;
}

/** The size of a record in a message, in bytes. */
export const sizeOf = (record: Json): number => Buffer.byteLength(JSON.stringify(record));

/** The messages that open a connection and keep it alive. */
export type SessionMessage = Hello | HelloProof | Ping | Pong;

/** The messages about subscriptions. */
export type SubscriptionMessage = Subscribe | Unsubscribe | SubscribeAck;

/** The messages about the records of one topic. The gossip layer sends and receives them. */
export type TopicMessage = Announce | Request | Response | Digest | PullRequest | PullResponse;

/** The messages about topics. They are allowed only after the handshake. */
export type GossipMessage = SubscriptionMessage | TopicMessage;

/** Any message that a frame may contain. */
export type Message = SessionMessage | GossipMessage;
