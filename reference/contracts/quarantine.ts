/**
 * Layer 9, quarantine: reports the ledger's decisions on each batch of entries, and keeps refused and displaced records
 * for the operator. A record is _displaced_ if a fork excludes it after it has affected the balances.
 *
 * The quarantine only informs people. If an item expires or is dropped, the ledger does not change.
 *
 * A _claim_ is a record as it was received, before it is verified. A forged claim is kept only in quarantine, never in
 * the ledger. The key of an item is a hash of its content. So a claim with the id of a genuine record does not replace
 * that record.
 *
 * The layer does no I/O. It gets the time as an argument. It returns its changes as writes to keys under `quarantine/`
 * and `merge/`, which the node commits in the same step.
 */
import type { Content } from './content.ts';
import type { GossipEvent } from './effects.ts';
import type { Write } from './host.ts';
import type { Did, Json, RecordId } from './identifiers.ts';
import type { Ledger, LedgerChange } from './ledger.ts';
import type { MergeDecision } from './merge.ts';
import type { QuarantineItem, QuarantineReason } from './quarantine-item.ts';
import type { Records, SignedRecord } from './records.ts';

export * from './quarantine-item.ts';

/** Maximum number of items. At this limit, the oldest item is removed. */
export const QUARANTINE_ITEMS_MAX = 1_000;
/** Maximum stored size of all items together, in bytes. */
export const QUARANTINE_BYTES_MAX = 8_388_608;
/**
 * One author, or one peer, may fill `1 / QUARANTINE_SHARES` of the quarantine. Beyond that share, its new items replace
 * its own old items.
 */
export const QUARANTINE_SHARES = 4;
/** How long an item is kept, in milliseconds: seven days. */
export const QUARANTINE_TTL_MS = 604_800_000;

/** An item together with its claim. */
export interface QuarantineRecord extends QuarantineItem {
  readonly claim: Json;
  /** The time at which the item expires, in milliseconds since 1970. */
  readonly expiresAt: number;
}

/** The result of judging a claim in quarantine again. */
export type Review =
  | { readonly worth: 'unknown' }
  /** The ledger holds the record, and the record counts. The item can be removed from quarantine. */
  | { readonly worth: 'stands'; readonly record: SignedRecord }
  /** The claim is refused again, for the same or another reason. */
  | {
      readonly worth: 'refused';
      readonly reason: QuarantineReason;
      readonly detail: string;
    }
  /** The record is genuine, but the ledger does not hold it. It can be imported into its topic again. */
  | { readonly worth: 'admissible'; readonly record: SignedRecord };

/** The result of a batch. */
export interface Merged {
  readonly decision: MergeDecision;
  /** The writes for the commit of the batch. Empty if the batch had nothing new. */
  readonly writes: readonly Write[];
}

/** Collects the entries of a batch, one by one. */
export interface MergeBatch {
  /**
   * Reports an entry that was added to the ledger, and the change. `peer` is its sender, unless it came from this node.
   */
  added(record: SignedRecord, change: LedgerChange, peer?: Did): void;
  /** Reports the entries whose standing a certificate has changed. */
  moved(ids: readonly RecordId[]): void;
  /** Reports a claim that gossip did not deliver. `event` is the reason. */
  note(event: GossipEvent, claim: Json, peer: Did | undefined, detail: string): void;
  /** Ends the batch: makes the report, and keeps items for the operator. */
  close(now: number): Merged;
}

/** Layer 9: reports on batches, and keeps refused records. `now` is in milliseconds since 1970. */
export interface Quarantine {
  /**
   * Begins a batch. The caller adds the entries to the ledger itself. It must report each change to the batch, and must
   * end the batch with `close`.
   */
  begin(): MergeBatch;
  /** The report on the last batch that had anything new. */
  lastDecision(): MergeDecision | undefined;

  /** All items, the latest arrival first. */
  list(now: number): readonly QuarantineRecord[];
  get(now: number, key: string): QuarantineRecord | undefined;
  /** The length of `list`. */
  count(now: number): number;
  /** Checks a claim again from the beginning. Changes nothing. */
  review(now: number, key: string): Review;
  /** Removes an item. Returns undefined if there is no such item, so only the first of two callers gets the writes. */
  drop(now: number, key: string): readonly Write[] | undefined;
  purgeExpired(now: number): { readonly purged: number; readonly writes: readonly Write[] };
  /** How many items a limit has removed before they expired, since the start. */
  readonly evicted: number;

  /**
   * Loads the stored values under `quarantine/` and `merge/last`. The caller must call it at start. Damaged values are
   * dropped and counted, because they must not prevent the node from starting.
   */
  restore(entries: Iterable<readonly [key: string, value: string]>): {
    readonly damaged: number;
    readonly writes: readonly Write[];
  };
}

/** The limits of the quarantine. The defaults are the `QUARANTINE_` constants of this file. */
export interface QuarantineLimits {
  readonly itemsMax: number;
  readonly bytesMax: number;
  readonly ttlMs: number;
}

/** The dependencies and options of layer 9. */
export interface QuarantineOptions {
  readonly ledger: Ledger;
  readonly records: Pick<Records, 'open'>;
  readonly content: Content;
  /** Reads a record that the ledger holds. */
  readonly read: (id: RecordId) => SignedRecord | undefined;
  readonly limits?: QuarantineLimits;
}

/** Makes layer 9, with nothing in quarantine. */
export type CreateQuarantine = (options: QuarantineOptions) => Quarantine;
