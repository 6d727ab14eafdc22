/**
 * Layer 4, trust: limits how much work a peer may cause.
 *
 * Trust decides which records a node relays, which peers it serves, and at which rates. Trust never decides whether a
 * ledger entry is valid, because every node must reach the same verdict.
 *
 * The layer separates two things:
 *
 * - **Trust** comes from attestations: signed statements of members about each other, which expire. It gives a peer its
 *   trust class.
 * - **Conduct** comes from the behaviour of a peer on its connections to this node. A peer with bad conduct is served
 *   as a lower class. Conduct recovers over time.
 *
 * Neither is related to `Standing`, which the ledger uses for records.
 */
import type { Genesis } from './genesis.ts';
import type { Did, Topic } from './identifiers.ts';
import type { SignedRecord } from './records.ts';

/**
 * The classes of peers, by score.
 *
 * - `Isolated`: `0 <= score < 0.1`
 * - `Known`: `0.1 <= score < 0.4`
 * - `Partner`: `0.4 <= score < 0.7`
 * - `Federated`: `0.7 <= score <= 1`
 */
export const TRUST_CLASSES = ['Isolated', 'Known', 'Partner', 'Federated'] as const;
/** One of `TRUST_CLASSES`. */
export type TrustClass = (typeof TRUST_CLASSES)[number];

/** Defines who may publish in a topic and read it. Any access that is not explicitly allowed is refused. */
export type TopicAccess =
  /** The rule excludes no peer. A node still gives records only to members, unless the policy has `isPublic`. */
  | { readonly access: 'Public' }
  /** Only the DIDs in `allowed` have access. */
  | { readonly access: 'Private'; readonly allowed: readonly Did[] }
  /** Only peers whose score on this node gives at least the class `minTrust` have access. */
  | { readonly access: 'TrustGated'; readonly minTrust: TrustClass };

/**
 * The highest score that a peer can get through a _voucher_: a member whom this node trusts, and who trusts the peer.
 * This score is still in the class Known.
 */
export const VOUCHED_SCORE_MAX = 0.39;
/** Maximum number of statements of one author, not counting those in the genesis. The newest are kept. */
export const STATEMENTS_PER_AUTHOR_MAX = 1_024;
/** Maximum number of untrusted authors whose statements this node keeps. The newest authors are kept. */
export const STRANGERS_MAX = 256;
/** Maximum number of peers whose conduct is remembered. A peer with perfect conduct needs no memory. */
export const CONDUCTS_MAX = 4_096;
/** Maximum number of peers for which the node keeps a token bucket. */
export const BUCKETS_MAX = 4_096;

/** The resources that a peer of one class may use on this node. */
export interface Budget {
  /** Maximum size of the records in one answer, in bytes. */
  readonly pullBytesMax: number;
  /** Maximum number of open pulls of one peer. */
  readonly pullsMax: number;
  /** The first wait of a peer that has exceeded its budget, in milliseconds. */
  readonly backOffMsMin: number;
  /** The longest wait of a peer that has exceeded its budget, in milliseconds. */
  readonly backOffMsMax: number;
  readonly subscriptionsMax: number;
  /**
   * Maximum long-term rate of messages: the refill rate of the token bucket. A message with many records counts as one.
   */
  readonly messagesPerSecondMax: number;
  /** Maximum number of messages at one moment, after a pause: the capacity of the token bucket. */
  readonly messagesBurstMax: number;
}

/** The budget of each class. */
export const BUDGETS: { readonly [Name in TrustClass]: Budget } = {
  Isolated: {
    pullBytesMax: 65_536,
    pullsMax: 1,
    backOffMsMin: 1_500,
    backOffMsMax: 5_000,
    subscriptionsMax: 10,
    messagesPerSecondMax: 10,
    messagesBurstMax: 2,
  },
  Known: {
    pullBytesMax: 262_144,
    pullsMax: 2,
    backOffMsMin: 800,
    backOffMsMax: 2_500,
    subscriptionsMax: 100,
    messagesPerSecondMax: 50,
    messagesBurstMax: 10,
  },
  Partner: {
    pullBytesMax: 1_048_576,
    pullsMax: 3,
    backOffMsMin: 300,
    backOffMsMax: 1_200,
    subscriptionsMax: 500,
    messagesPerSecondMax: 100,
    messagesBurstMax: 20,
  },
  Federated: {
    pullBytesMax: 1_048_576,
    pullsMax: 3,
    backOffMsMin: 300,
    backOffMsMax: 1_200,
    subscriptionsMax: 1_000,
    messagesPerSecondMax: 200,
    messagesBurstMax: 50,
  },
};

/** The part of layer 4 that other layers use. */
export interface Trust {
  /**
   * The score of a peer, from 0 to 1.
   *
   * `score = max(direct score, min(0.39, trust in a voucher * that voucher's score for the peer))`
   *
   * Only the voucher with the highest product counts.
   */
  score(peer: Did): number;
  /**
   * The class of a peer by its score, regardless of its conduct. If this node has made no statement about a member with
   * a grant, that member is at least Known (see `TrustOptions.isGranted`).
   */
  classOf(peer: Did): TrustClass;
  /** The budget of the class that the peer is served as: its own class, or a lower class while its conduct is bad. */
  budget(peer: Did): Budget;
  /** Whether an author's records are kept and relayed in a topic. */
  mayPublish(topic: Topic, author: Did): boolean;
  /** Whether a peer may subscribe to, pull and request from a topic. */
  mayRead(topic: Topic, peer: Did): boolean;
}

/** The result of adding an attestation, in order of precedence. */
export const ATTESTATION_STATUSES = [
  'not_an_attestation',
  'about_itself',
  'superseded',
  'crowded_out',
  'noted',
] as const;
/** One of `ATTESTATION_STATUSES`. */
export type AttestationStatus = (typeof ATTESTATION_STATUSES)[number];

/**
 * The actions of a peer on its connection to this node that affect its conduct.
 *
 * - `served`: the peer sent a new, valid record.
 * - `forged`: the peer sent a wrong id or signature. An honest node never relays such a record by mistake.
 * - `malformed`: the peer sent a value that is not a record of this network, or a record that is invalid in its chain.
 * - `unsolicited`: the peer sent an answer without a request.
 * - `spammed`: the peer sent too many digests.
 * - `overdrew`: the peer sent an entry of its own that the ledger refuses.
 */
export const DEEDS = [
  'served',
  'forged',
  'malformed',
  'unsolicited',
  'spammed',
  'overdrew',
] as const;
/** One of `DEEDS`. */
export type Deed = (typeof DEEDS)[number];

/**
 * The levels of conduct.
 *
 * - `good`: the peer is served as its own class.
 * - `poor`: the peer is served as the class below its own.
 * - `ignored`: the peer is served as Isolated, and its messages are ignored.
 */
export const CONDUCT_LEVELS = ['good', 'poor', 'ignored'] as const;
/** One of `CONDUCT_LEVELS`. */
export type ConductLevel = (typeof CONDUCT_LEVELS)[number];

/** The current rating of a peer's behaviour on its connections to this node. */
export interface Conduct {
  /** The rating, from 0 (worst) to 1 (perfect). */
  readonly value: number;
  readonly level: ConductLevel;
}

/** The newest statement of an author about how far it trusts a peer. */
export interface Statement {
  readonly author: Did;
  readonly score: number;
  /**
   * When the statement expires, in milliseconds since 1970. Undefined for a statement in the genesis, which does not
   * expire.
   */
  readonly expiresAt: number | undefined;
}

/** The statements that a score is computed from. None of them has expired. */
export interface Grounds {
  /** This node's own statement about the peer. */
  readonly direct: Statement | undefined;
  /** The statements of the few best vouchers, best first. `product = trust in the voucher * score in the statement`. */
  readonly vouchers: readonly (Statement & { readonly product: number })[];
}

/** The interface through which the node uses layer 4. `now` is in monotonic milliseconds. */
export interface TrustLayer extends Trust {
  /**
   * Adds a record of `TRUST_TOPIC`. The caller must have verified the record. The resulting scores do not depend on the
   * order of the records.
   *
   * - For each author and subject, only the statement with the highest sequence counts.
   * - If two statements have the same sequence (a fork), the one with the smaller id counts.
   * - If that statement has expired, the author has no statement about the subject. An older statement does not count
   *   again.
   */
  attested(record: SignedRecord): AttestationStatus;
  /** The statements behind the score of a peer, for people. */
  grounds(peer: Did): Grounds;
  /** All DIDs with a score above 0, highest score first. */
  trusted(): readonly Did[];

  /**
   * Takes one token from the peer's token bucket for a message. Returns false if the message exceeds the rate of the
   * class that the peer is served as. The bucket is kept across disconnects. A change of class never adds tokens to it.
   */
  spend(now: number, peer: Did): boolean;
  /** Records an action of a peer, which changes its conduct. */
  noted(now: number, peer: Did, deed: Deed): void;
  conduct(now: number, peer: Did): Conduct;
}

/** The dependencies and options of layer 4. */
export interface TrustOptions {
  readonly self: Did;
  readonly genesis: Genesis;
  /** The access rule of a topic. Undefined if this node does not have the topic. */
  readonly accessOf: (topic: Topic) => TopicAccess | undefined;
  /** The current time in milliseconds since 1970, to decide which attestations have expired. */
  readonly now: () => number;
  /**
   * Whether an account has a valid grant. By default, no account has one.
   *
   * The genesis of a large cooperative has no trust between members, but members should not be treated as strangers. So
   * a grant gives the class Known. It gives no access to a `TrustGated` topic.
   */
  readonly isGranted?: (who: Did) => boolean;
}

/** Makes layer 4. It starts with only the trust in the genesis. */
export type CreateTrust = (options: TrustOptions) => TrustLayer;
