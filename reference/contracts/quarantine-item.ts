/**
 * The types of an item in the quarantine (layer 9): why a record is there, and what the node knows about it. A _claim_
 * is a record as it was received, before its id and signature are verified.
 */
import type { Did, RecordId, Topic } from './identifiers.ts';
import type { LedgerStatus } from './ledger.ts';
import type { RecordStatus } from './records.ts';

/** Why an item is in quarantine. */
export const QUARANTINE_REASONS = [
  'InvariantViolation',
  'ConflictingTimestamp',
  'InvalidSignature',
  'ExceedsCreditLimit',
  'ForkConflict',
  'Unauthorised',
] as const;
/** One of `QUARANTINE_REASONS`. */
export type QuarantineReason = (typeof QUARANTINE_REASONS)[number];

/**
 * The quarantine reason for each status of a record. Null means that the quarantine does not keep the record. `fork` is
 * a standing, not a status: a fork can exclude an accepted entry.
 */
export const REASON_OF = {
  malformed: null,
  network_mismatch: null,
  id_mismatch: 'InvalidSignature',
  signature_invalid: 'InvalidSignature',
  duplicate: null,
  empty: 'InvariantViolation',
  amount_not_positive: 'InvariantViolation',
  overflow: 'InvariantViolation',
  unbalanced: 'InvariantViolation',
  unauthorised: 'Unauthorised',
  pending: null,
  sequence_conflict: 'InvariantViolation',
  timestamp_conflict: 'ConflictingTimestamp',
  over_limit: 'ExceedsCreditLimit',
  accepted: null,
  fork: 'ForkConflict',
} as const satisfies {
  readonly [Status in RecordStatus | LedgerStatus | 'fork']: QuarantineReason | null;
};

type Table = typeof REASON_OF;
/** A status that puts a record into quarantine. */
export type QuarantineStatus = {
  [Status in keyof Table]: Table[Status] extends null ? never : Status;
}[keyof Table];

/** All statuses with this reason, in order of precedence. */
export const statusesOf = (reason: QuarantineReason): readonly QuarantineStatus[] =>
  (Object.keys(REASON_OF) as (keyof Table)[]).filter(
    (status): status is QuarantineStatus => REASON_OF[status] === reason,
  );

/** A refused claim or a displaced entry (one that a fork has excluded later), without its content. */
export interface QuarantineItem {
  /** The key of the item: the SHA-256 of the claim's canonical bytes and the reason. */
  readonly key: string;
  /** The id that the claim contains. It is verified only if `proven` is true. */
  readonly id: RecordId;
  readonly topic: Topic;
  /** The author that the claim names. It is verified only if `proven` is true. */
  readonly author: Did;
  /** Whether the id and the signature are valid. If so, the author did write the record. */
  readonly proven: boolean;
  /** The peer that sent the claim. Null if the entry was already in the ledger, and a fork displaced it. */
  readonly peer: Did | null;
  readonly reason: QuarantineReason;
  readonly status: QuarantineStatus;
  /** An explanation for people, with the relevant numbers. */
  readonly detail: string;
  /** When the node observed the item, in milliseconds since 1970, by this node's clock. */
  readonly observedAt: number;
}
