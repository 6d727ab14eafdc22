/**
 * The change feed of an account: its entries and rulings (decisions on disputes), in the order in which this node
 * learned of them.
 *
 * An account's history is in the order of signing, so a payment that arrives late appears among the old ones. In the
 * feed it comes last. An item is the present state of an entry, and is repeated if that state may have changed. A
 * reader who keeps the newest item for each id therefore ends with the balance that the node has.
 */
import type { Ruling } from './certificates.ts';
import type { Did, RecordId, Topic } from './identifiers.ts';
import type { HistoryRow } from './ledger.ts';
import type { Outcome } from './outcome.ts';
import type { SignedRecord } from './records.ts';

/** Which feed to read, and from where. */
export interface FeedQuery {
  readonly topic: Topic;
  /** The feed has the entries that involve one of these accounts, and the rulings that change the balance of one. */
  readonly accounts: readonly Did[];
  /** The cursor of an earlier page. Without it, the feed begins with the first record. */
  readonly after: string | undefined;
  /**
   * Bounds the work of the call. A step reads one stored record, one part of a certificate, or the records at one
   * sequence number of a chain.
   */
  readonly stepsMax: number;
}

/** An entry with its present state, or a ruling that this node has accepted. */
export type FeedItem =
  Omit<HistoryRow, 'change'> | { readonly record: SignedRecord; readonly ruling: Ruling };

/** A part of the feed. Everything that it reports is durable. */
export interface FeedPage {
  /** Each id comes at most once on a page. */
  readonly items: readonly FeedItem[];
  /**
   * The records that the node has deleted as surplus branches of forks. They do not count, even if `items` has them.
   * The node does not know which accounts they involved, so every account's feed lists them.
   */
  readonly removed: readonly RecordId[];
  readonly cursor: string;
  /** Whether more items may be available at once. Even a page without items can have a next page. */
  readonly more: boolean;
}

/**
 * Why a page was refused. `cursor_unknown`: the cursor is damaged, belongs to another feed, or was made for another
 * store.
 */
export type FeedStatus = 'cursor_unknown' | 'currency_unknown';

/** Reads one page. Rejects with a `Fault` if the store has failed or the node has stopped. */
export type ReadFeed = (query: FeedQuery) => Promise<Outcome<FeedPage, FeedStatus>>;
