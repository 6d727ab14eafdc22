/** Given in lab 05 (mini-ledger): the types. The lab page explains each of them. */

/** One line of an entry. It has either a debit or a credit, and the amount is above 0. */
export interface Line {
  readonly account: string;
  /** The hours that the account has worked for others. They raise its balance. */
  readonly debit?: bigint;
  /** The hours that others have worked for the account. They lower its balance. */
  readonly credit?: bigint;
}

export interface Entry {
  /** The id is a hash in a real node and in some checks. Feedback writes `ann#2` for the second entry of ann. */
  readonly id: string;
  /** The account that signed the entry. */
  readonly author: string;
  /** The ids of its parents, in any order. The author's previous entry is one of them, if there is one. */
  readonly links: readonly string[];
  readonly lines: readonly Line[];
}

/** A reason to refuse an entry that can be found without looking at other entries. */
export type Objection = 'unbalanced' | 'unauthorised';
export type Verdict = Objection | 'over_limit' | 'accepted';

/** The verdict of one entry. */
export interface Decision {
  readonly id: string;
  readonly verdict: Verdict;
}

/** The result of `createPast`: it stores entries, and computes balances in their causal histories. */
export interface Past {
  /** Stores an entry. The caller must have stored its parents first. `counts` is true if the entry was accepted. */
  keep(entry: Entry, counts: boolean): void;
  /** The balance of an account, in the causal history of an entry with these parents. */
  balance(links: readonly string[], account: string): bigint;
}

/** The result of `create`. */
export interface Ledger {
  verdictOf(entry: Entry): Verdict;
  add(entry: Entry): readonly Decision[];
  balances(): ReadonlyMap<string, bigint>;
}

/**
 * Makes a ledger. `limitOf` gives the credit limit: how many hours the author of an entry may owe after that entry.
 * Before the entry, the author never owes more than that. `past` is new and empty.
 */
export type CreateLedger = (limitOf: (entry: Entry) => bigint, past: Past) => Ledger;

/** An answer, or a function that returns it. */
type Answer<Question extends readonly unknown[], Value> = Value | ((...question: Question) => Value);

/** One entry of a question: its author signs that `to` worked `hours` hours. */
export interface Payment {
  readonly author: string;
  readonly to: string;
  readonly hours: number;
  /** The numbers of its parents, counted from 1. */
  readonly links: readonly number[];
}

/** The answer to question 05.9: the accepted entries, and the balances after them. */
export type Trace = Answer<
  [payments: readonly Payment[]],
  {
    /** The numbers of the accepted entries, counted from 1. */
    readonly accepted: readonly number[];
    /** The balance of each member in hours, by name. */
    readonly balances: { readonly [name: string]: number };
  }
>;

/** The answer to question 05.10: some entries, and the orders in which they arrive at two nodes. */
export type Explain = Answer<
  [disputed: Pick<Payment, 'author' | 'to' | 'hours'>],
  {
    /** Each entry is a string such as `'ann pays ben 5'`. */
    readonly entries: readonly string[];
    /** The order of arrival at the first node, as numbers of entries counted from 1: `[1, 2, 3]`. */
    readonly first: readonly number[];
    readonly second: readonly number[];
  }
>;
