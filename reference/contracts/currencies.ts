/**
 * The currencies of a network, as one node sees them. The stewards (the members who decide for it) may add currencies
 * after the founding. A node chooses which currencies it _follows_, and keeps a ledger for an added currency only if it
 * follows it.
 */
import type { Checkpoint, Decision, ProposeStatus, Ruling } from './certificates.ts';
import type { Currency } from './genesis.ts';
import type { RecordId } from './identifiers.ts';
import type { Outcome } from './outcome.ts';

/** A currency of the network, and whether this node follows it. */
export interface CurrencyView extends Currency {
  /**
   * Whether the genesis lists the currency. A node stores and relays a founding currency even if it does not follow it.
   * An added currency costs nothing on a node that does not follow it.
   */
  readonly isFounding: boolean;
  /** The number of the certificate that added the currency. */
  readonly since?: number;
  readonly isFollowed: boolean;
  /** Why this node has not accepted the next decision about an added currency. */
  readonly hindrance?: string;
}

/**
 * Makes decisions about entries, in the form that `council.propose` takes.
 *
 * - For a founding currency, the result is the decision itself.
 * - For an added currency, the result is a notice (a ruling used as an envelope) that carries the decision. It changes
 *   only the ledger of that currency.
 */
export interface EntryDecisions {
  /**
   * Makes a checkpoint for the founding currencies, or for one added currency. It covers the `chosen` entries, and
   * other entries that are not settled.
   *
   * If a chosen entry comes after a fork, the checkpoint chooses its branch. By default, `currency` is the currency of
   * the chosen entries.
   */
  checkpoint(chosen: readonly RecordId[], currency?: string): Outcome<Decision, ProposeStatus>;
  /** Makes the decision for a ruling on a dispute. */
  ruling(ruling: Ruling): Outcome<Decision, 'decision_invalid'>;
  /** The decision that a notice carries; undefined for any other decision. */
  carriedBy(decision: Decision): Checkpoint | Ruling | undefined;
  /** Whether a certificate about an added currency waits for missing entries before its ledger accepts it. */
  isWaiting(certificate: RecordId): boolean;
}

/** Why `follow` was refused. `currency_last`: the node must follow at least one currency. */
export type FollowStatus = 'currency_unknown' | 'currency_last';

/** The currency functions of a node. */
export interface NodeCurrencies {
  /** All currencies of the network: first the founding currencies, then the others in the order of their addition. */
  currencies(): readonly CurrencyView[];
  /**
   * Starts or stops following a currency. Resolves when the change is durable.
   *
   * - If the node stops following a currency, the entries stay in the store.
   * - A founding currency that the node does not follow is only hidden.
   * - The node must follow at least one currency.
   */
  follow(currency: string, isFollowed: boolean): Promise<Outcome<void, FollowStatus>>;
  readonly decisions: EntryDecisions;
}
