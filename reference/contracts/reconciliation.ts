/**
 * Layer 8, reconciliation: finds the records that one node holds and another node lacks.
 *
 * Gossip calls four functions of this layer: `summarise`, `compare`, `request` and `serve`. The interface has two
 * implementations:
 *
 * - The plain version compares version vectors (`clock`), and asks for ranges of sequence numbers. It omits the
 *   optional parts.
 * - The full version also uses Bloom filters, fingerprints of ranges of ids, and cursors.
 *
 * Nodes with either version work together in one network.
 */
import type { Content } from './content.ts';
import type { Json, RecordId } from './identifiers.ts';
import type { IdIndex, Knowledge } from './knowledge.ts';
import type { Digest, PullRequest, PullResponse } from './messages.ts';
import type { SignedRecord } from './records.ts';

/** The content of a digest, without the fields that make it a message. */
export type Summary = Omit<Digest, 'type' | 'nonce'>;
/** The content of a pull request, without the fields that gossip adds. */
export type Pull = Omit<PullRequest, 'type' | 'nonce' | 'maxBytes'>;

/** Describes the peer that will receive a summary. */
export interface Audience {
  /** 8 random bytes in base64url, new for every summary. */
  readonly salt: string;
  /** The last digest that this peer sent. */
  readonly claim: Summary | undefined;
}

/** The result of comparing a peer's digest with the records that this node holds. */
export interface Comparison {
  /** The peer claims records that this node lacks. This node should pull. */
  readonly behind: boolean;
  /** The peer lacks records that this node holds. This node should send its digest. */
  readonly ahead: boolean;
  /** The records differ, but the version vectors do not show it. This node should call `request` with a salt. */
  readonly hidden?: boolean;
  /**
   * The ids to offer to the peer, because version vectors do not show forks. Empty if the fingerprints are equal.
   *
   * - If the digest has a filter: the records that the peer lacks according to the filter.
   * - Without a filter: this node's tips of the authors with a known fork.
   * - Without a filter, if the version vectors are equal: all tips of this node, because neither side knows the fork.
   */
  readonly offer: readonly RecordId[];
  /** Why the peer's filter was refused. */
  readonly refused?: string;
}

/** One answer to a pull: records in causal order within the budget. */
export interface Served extends Pick<PullResponse, 'cursor' | 'skipped' | 'differing'> {
  readonly records: readonly Json[];
  /** More records exist than fit into the budget. */
  readonly truncated: boolean;
}

/** The fields of an answer that decide the next pull. */
export type Answer = Pick<PullResponse, 'truncated' | 'cursor' | 'differing'>;

/** Layer 8: makes and compares summaries, and makes and answers pulls. It keeps no records or pulls between calls. */
export interface Reconciliation {
  /** Summarises the held records for a digest. Without an `audience`, the summary has no filter. */
  summarise(knowledge: Knowledge, audience?: Audience): Summary;
  compare(knowledge: Knowledge, digest: Summary): Comparison;
  /**
   * Makes the pull that follows a digest.
   *
   * - If the digest's version vector shows that this node lacks ranges of records, the pull asks for those ranges.
   * - Otherwise, if the records differ and `salt` is given, the pull asks for all other missing records.
   *
   * A pull without `ranges`, `filter` and `claims` means that there is nothing to ask for.
   */
  request(knowledge: Knowledge, digest: Summary, salt?: string): Pull;
  /**
   * Makes the next pull after the answer to a pull with `filter` or `claims`. Undefined if no further pull is needed.
   */
  next?(knowledge: Knowledge, pull: Pull, answer: Answer, salt: string): Pull | undefined;
  /**
   * Answers a pull in causal order, with at most `bytesMax` bytes. A record that is larger than the whole budget is
   * sent alone.
   */
  serve(
    knowledge: Knowledge,
    pull: Pull,
    bytesMax: number,
    read: (id: RecordId) => SignedRecord | undefined,
  ): Served;
  /** Why a pull is refused. Undefined if it should be answered. */
  refusal?(pull: Pull): string | undefined;
  /** Makes an empty index, which a log then keeps up to date. */
  index?(): IdIndex;
}

/** The dependencies of layer 8. */
export interface ReconciliationOptions {
  readonly content: Content;
}

/** Makes layer 8. */
export type CreateReconciliation = (options: ReconciliationOptions) => Reconciliation;
