/**
 * The genesis: the founding document of a cooperative, in the file `network.json`.
 *
 * The hash of the genesis is the id of the network. Every record and every Hello contains this id, so all of them refer
 * to the same agreement, and none of them is valid in another network.
 */
import type { Did } from './identifiers.ts';

/** A unit of account. The topic of its entries is `ledger:{name}`. */
export interface Currency {
  readonly name: string;
  /** The number of digits after the decimal point. With 2, 10 hours are 1000 minor units. */
  readonly decimals: number;
  /** How people write the currency, such as `€`, if the stewards decided that. `network.json` has no such field. */
  readonly shown?: string;
}

/**
 * Allows an account to owe an amount in one currency, up to a given record of its own chain.
 *
 * `limit = min(cap, baseline + floor(provided / PROVIDED_PER_LIMIT_UNIT))`, where `provided` is the total that entries
 * of other authors have added to the account's balance.
 */
export interface Grant {
  readonly account: Did;
  readonly currency: string;
  /** The limit of the account before it has provided anything, in minor units. */
  readonly baseline: number;
  /** The highest limit that the account can reach, in minor units. */
  readonly cap: number;
  /** The grant applies to the account's own records up to and including this sequence number. */
  readonly untilSequence: number;
}

/** How far one member trusts another at the founding, from 0 to 1. */
export interface TrustEdge {
  readonly from: Did;
  readonly to: Did;
  readonly score: number;
}

/** The founding document, as `network.json` has it. */
export interface Genesis {
  readonly kind: 'icn/genesis/1';
  readonly name: string;
  /** The first stewards. */
  readonly stewards: readonly Did[];
  /** The number of votes that a certificate needs. */
  readonly quorum: number;
  readonly currencies: readonly Currency[];
  readonly grants: readonly Grant[];
  readonly trust: readonly TrustEdge[];
  /** Names for display and for the command line. They have no meaning in the protocol. */
  readonly names: { readonly [name: string]: Did };
}

/** The limit of an account rises by one unit each time it has provided this many units. */
export const PROVIDED_PER_LIMIT_UNIT = 20n;
/** The default `baseline` of a grant, in minor units: 100 hours with two decimals. */
export const BASELINE_DEFAULT = 10_000;
/** The default `cap` of a grant, in minor units: 1000 hours with two decimals. */
export const CAP_DEFAULT = 100_000;
