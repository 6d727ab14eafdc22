/**
 * What a ledger keeps in memory: the data that the functions of the other files work on.
 *
 * Bodies stay in the record store. Of a record the ledger keeps what a descendant may ask of it: where
 * it is in its author's chain, what it moves, and how far its author could see. That is one row of some
 * columns (shared/columns/columns.ts), so a record is known here by a number.
 */
import type { Verdict } from '#contracts/ledger.ts';
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import { Column, Lists } from '#reference/layers/shared/columns/columns.ts';
import { Ids } from '#reference/layers/shared/columns/ids.ts';
import type { Limits } from './limits.ts';

/** The records of one ledger, what they come to, and what limits them. */
export interface State {
  readonly rows: Rows;
  readonly books: Map<Topic, Book>;
  /** Chains of all topics: how many columns a sight may have. */
  chainsCount: number;
  readonly limits: Limits;
}

/** The number of a held record: its ancestors are all held, and it has its verdict. From 1, in order of arrival. */
export type Row = number;
/** The row of a linked record, as a place in its author's chain; or ROOT. */
export type Place = Row;
/** The place before the first record of every chain: sequence 0. In a sight it means nothing seen. */
export const ROOT: Place = 0;
/** In `Rows.previous`: the record has no place in a chain. */
export const UNLINKED = -1;

/** Minor units. A number where that is exact, because a bigint takes four times the memory. */
export type Amount = number | bigint;

export const compact = (amount: bigint): Amount => {
  const number = Number(amount);
  return Number.isSafeInteger(number) ? number : amount;
};

/** The exact sum. */
export const plus = (one: Amount, other: Amount): Amount =>
  typeof one === 'number' && typeof other === 'number' && Number.isSafeInteger(one + other)
    ? one + other
    : compact(BigInt(one) + BigInt(other));

/** The held records. */
export interface Rows {
  readonly ids: Ids<RecordId>;
  readonly timestamps: Column<Float64Array>;
  /** Those that are not ACCEPTED. */
  readonly verdicts: Map<Row, Verdict>;
  /** The place that it follows, or UNLINKED. */
  readonly previous: Column<Int32Array>;
  /** Its past and itself, chain by chain (see frontier.ts). */
  readonly sights: Lists;
  /** Number of the newest certificate that it or a record in its past names; 0 without one. */
  readonly seen: Column<Int32Array>;
  /** What it says of each account it names, counted or not. Both lists begin at `netStarts` of its row. */
  readonly netAccounts: Account[];
  readonly netAmounts: Amount[];
  readonly netStarts: Column<Int32Array>;

  // What follows from the columns above (insert.ts).
  /** Undefined: unlinked. */
  readonly branches: (Branch | undefined)[];
  readonly sequences: Column<Int32Array>;
  /** The author's own net over the accepted records up to and including this one; never positive. */
  readonly spent: Amount[];
}

/** Nothing is held yet. Row 0 is that of ROOT. */
export const createState = (limits: Limits): State => {
  const rows: Rows = {
    ids: new Ids(),
    timestamps: new Column(Float64Array, [0]),
    verdicts: new Map(),
    previous: new Column(Int32Array, [UNLINKED]),
    sights: new Lists(),
    seen: new Column(Int32Array, [0]),
    netAccounts: [],
    netAmounts: [],
    netStarts: new Column(Int32Array, [0, 0]),
    branches: [undefined],
    sequences: new Column(Int32Array, [0]),
    spent: [0],
  };
  rows.sights.push([]);
  return { rows, books: new Map(), chainsCount: 0, limits };
};

/** Accounts and chains of one topic. */
export interface Book {
  readonly accounts: Map<Did, Account>;
  readonly chains: Map<Did, Chain>;
}

/** Debits minus credits of one account in one record, in minor units. */
export interface Net {
  readonly account: Account;
  readonly amount: bigint;
}

/** One account in one topic. */
export interface Account {
  readonly topic: Topic;
  readonly did: Did;
  balance: bigint;
  /** Records that count and rulings, as far as they name it. */
  mentions: number;
  /** What rulings moved, and how many of them. */
  ruled: bigint;
  rulings: number;
  /** Records that name it, counted or not, in order of arrival. */
  named: Row[];
  /** What it was given by others (see receipts.ts). */
  readonly payers: Set<Chain>;
  readonly receipts: Map<Branch, Receipts>;
}

/** What an account was given along one branch: at which sequences, and how much in all by then. */
export interface Receipts {
  readonly sequences: number[];
  readonly totals: Amount[];
}

/** The records of one author in one topic: a path if the author is honest, a tree if not. */
export interface Chain {
  /** Its column in every sight. */
  readonly index: number;
  readonly topic: Topic;
  readonly author: Did;
  /** The branch that begins with ROOT. */
  readonly trunk: Branch;
  /** The other branches, by the place that they left, in order of arrival. */
  readonly sides: Map<Place, readonly Branch[]>;
  /** Places with two children or more. */
  readonly forks: Set<Place>;
  /** How far it stands, all that is held considered (see frontier.ts). */
  sighting: number;
  /** What stands of it once it is forked, by a rule that was given (see fork-choice.ts); undefined without one. */
  chosen: ReadonlySet<Place> | undefined;
  /** How far it stands for ever (see settlement.ts); ROOT where nothing is settled. */
  settled: Place;
}

/** A run of places, each the first-arrived child of the one before. */
export interface Branch {
  readonly chain: Chain;
  /** The sequence of its first place. */
  readonly from: number;
  /** The place that it left, and the branch of that place; ROOT and null for the trunk. */
  readonly fork: Place;
  readonly parent: Branch | null;
  readonly places: Place[];
}
