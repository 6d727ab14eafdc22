/** Given: the types of lab 05. The lab page explains each of them. */

/** One line of an entry. It has an amount above 0 on one of two sides. */
export interface Line {
  readonly account: string;
  /** The account has worked so many hours for others. Its balance rises. */
  readonly debit?: bigint;
  /** Others have worked so many hours for the account. Its balance falls. */
  readonly credit?: bigint;
}

export interface Entry {
  /** A hash in a node and in some checks. Messages write `ann#2` for the second entry of ann. */
  readonly id: string;
  /** The account that signed the entry. */
  readonly author: string;
  /** The ids of its parents, in any order. The author's previous entry is one of them, if there is one. */
  readonly links: readonly string[];
  readonly lines: readonly Line[];
}

/** A reason to refuse an entry that its lines show by themselves. */
export type Objection = 'unbalanced' | 'unauthorised';
export type Verdict = Objection | 'over_limit' | 'accepted';

/** An entry got its verdict. */
export interface Decision {
  readonly id: string;
  readonly verdict: Verdict;
}

/** What `createPast` returns: it stores entries, and gives balances in their causal histories. */
export interface Past {
  /** Takes an entry, after its parents. It `counts` if it was accepted. */
  keep(entry: Entry, counts: boolean): void;
  /** The balance of an account, in the causal history of an entry with these parents. */
  balance(links: readonly string[], account: string): bigint;
}

/** What `create` returns. */
export interface Ledger {
  verdictOf(entry: Entry): Verdict;
  add(entry: Entry): readonly Decision[];
  balances(): ReadonlyMap<string, bigint>;
}

/**
 * `limitOf` gives the credit limit: how many hours the author of an entry may owe after it. Before it, the author never
 * owes more than that. `past` is new and empty.
 */
export type CreateLedger = (limitOf: (entry: Entry) => bigint, past: Past) => Ledger;

/** An answer, or a function that returns it. */
type Answer<Question extends readonly unknown[], Value> = Value | ((...question: Question) => Value);

/** One entry of a question: its author signs that `to` worked `hours` hours. */
export interface Payment {
  readonly author: string;
  readonly to: string;
  readonly hours: number;
  /** Numbers of its parents, counted from 1. */
  readonly links: readonly number[];
}

/** 05.9 The accepted entries, and the balances after them. */
export type Trace = Answer<
  [payments: readonly Payment[]],
  {
    /** Numbers of the accepted entries, counted from 1. */
    readonly accepted: readonly number[];
    /** By name, in hours. */
    readonly balances: { readonly [name: string]: number };
  }
>;

/** 05.10 Some entries, and the orders in which they come to two nodes. */
export type Explain = Answer<
  [disputed: Pick<Payment, 'author' | 'to' | 'hours'>],
  {
    /** Such as `'ann pays ben 5'`. */
    readonly entries: readonly string[];
    /** Numbers of the entries, counted from 1: `[1, 2, 3]`. */
    readonly first: readonly number[];
    readonly second: readonly number[];
  }
>;
