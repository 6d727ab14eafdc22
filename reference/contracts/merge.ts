/**
 * The merge report of layer 9 (quarantine): shows people what happened to each entry of a batch.
 *
 * A batch has the entries that a node receives or signs in one step (the handling of one input). If the same entries
 * arrive in different batches, the reports differ. The ledger is still the same, because its state depends only on the
 * set of entries.
 */
import type { Did, RecordId, Topic } from './identifiers.ts';
import type { QuarantineItem } from './quarantine-item.ts';

/** Why a received value was discarded, so that it is neither in the ledger nor in quarantine. */
export const DISCARD_STATUSES = [
  /** The node already holds the record, or the batch has it twice. */
  'duplicate',
  /** The value does not have the shape of a record. */
  'malformed',
  /** The record belongs to another network. */
  'network_mismatch',
  /** The record belongs to a different topic than the one in which it was sent. */
  'topic_unknown',
  /** The record waited for ancestors and was dropped. It may be sent again. */
  'given_up',
] as const;
/** One of `DISCARD_STATUSES`. */
export type DiscardStatus = (typeof DISCARD_STATUSES)[number];

/** A received value that was not kept, and why. */
export interface Discard {
  /** The id that the value contains. Null if it contains none. */
  readonly id: RecordId | null;
  readonly status: DiscardStatus;
}

/** How a fork between two records is resolved. A record _stands_ if no fork excludes it (see `Standing`). */
export const RESOLUTIONS = [
  /** A certified checkpoint covers one of the records. That record stands, and its author can continue. */
  'settled',
  /** The record with the smaller id stands. Later records of the author do not, until the council decides the fork. */
  'smaller_id',
  /** Neither record stands, because their author has an earlier fork. */
  'below_fork',
] as const;
/** One of `RESOLUTIONS`. */
export type Resolution = (typeof RESOLUTIONS)[number];

/** The proof of a fork: two records of one author with the same `previous`. For first records, `previous` is null. */
export interface ConflictPair {
  readonly topic: Topic;
  readonly author: Did;
  readonly previous: RecordId | null;
  readonly winner: RecordId;
  readonly loser: RecordId;
  readonly resolution: Resolution;
}

/** The tips of one author's chain. Only a forked chain has several. */
export interface AuthorTips {
  readonly topic: Topic;
  readonly author: Did;
  readonly ids: readonly RecordId[];
}

/** The report as it is stored and sent. */
export interface MergeFacts {
  /** The tips of the authors who have entries in the batch. */
  readonly tips: readonly AuthorTips[];
  /** The entries that were accepted, and that no fork excludes at the end of the batch. */
  readonly accepted: readonly RecordId[];
  readonly discarded: readonly Discard[];
  readonly quarantined: readonly QuarantineItem[];
  /** The entries that wait for ancestors. */
  readonly pending: readonly RecordId[];
  /** The forks that have a child in the batch. */
  readonly conflicts: readonly ConflictPair[];
  /** Earlier entries whose standing the batch changed, sorted. */
  readonly displaced: readonly RecordId[];
  /** The time of the report, in milliseconds since 1970, by this node's clock. */
  readonly timestamp: number;
}

/**
 * The report on a batch. Every entry of the batch is in exactly one of `accepted`, `discarded`, `quarantined` and
 * `pending`. So is every pending entry of an earlier batch that this batch decided.
 */
export interface MergeDecision extends MergeFacts {
  /** Whether an operator should look at the report: it has quarantined entries, conflicts or displaced entries. */
  hasIssues(): boolean;
  /** The sum of the lengths of `accepted`, `discarded`, `quarantined` and `pending`. */
  totalProcessed(): number;
}
