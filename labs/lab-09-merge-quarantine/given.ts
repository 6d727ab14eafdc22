/**
 * Given in lab 09 (merge and quarantine): the types, the helper `families`, and entries and items for your own tests.
 * The lab page explains them.
 */
import type { Json } from '#contracts/identifiers.ts';

/** A signed entry, without its amounts. */
export interface Entry {
  /**
   * In the checks, the id is like `ann#2`, or `ann#2a` if several have that number. In a real node it is a long hash.
   */
  readonly id: string;
  readonly author: string;
  /** The entry that the same author signed before this one. `null` in a first entry. */
  readonly previous: string | null;
  /** Entries of others that this one depends on. */
  readonly parents: readonly string[];
}

/**
 * Groups the entries that have the same author and the same `previous`. An honest author signs one entry after another,
 * so each of that author's groups has one entry.
 */
export const families = (entries: readonly Entry[]): readonly (readonly Entry[])[] => {
  const groups = new Map<string, Entry[]>();
  for (const entry of entries) {
    const name = JSON.stringify([entry.author, entry.previous]);
    groups.getOrInsert(name, []).push(entry);
  }
  return [...groups.values()];
};

/** Makes an entry for your tests, as in `signs('ann#2', 'ann#1')`. Its author is the part of the id before `#`. */
export const signs = (id: string, previous: string | null = null, parents: readonly string[] = []): Entry => ({ id, author: id.split('#')[0]!, previous, parents });

/** A fork choice rule. It returns the ids of the entries that count. */
export type Rule = (entries: readonly Entry[]) => ReadonlySet<string>;

/** The merge report of a batch. Each list has ids, in any order. */
export interface Report {
  /** New entries that count. */
  readonly accepted: readonly string[];
  /** New entries that do not count. */
  readonly quarantined: readonly string[];
  /** Entries that the node had before. */
  readonly duplicates: readonly string[];
  /** Older entries that counted before the batch, and do not count after it. */
  readonly displaced: readonly string[];
}

/** An item in quarantine, which an operator should look at. */
export type Item = {
  /** The hash of the whole entry. Different entries have different keys. */
  readonly key: string;
  /** The id that the entry states. Nobody has checked it. */
  readonly id: string;
  /** The unverified entry: any JSON. */
  readonly claim: Json;
};

/** Makes an item for your tests, whose entry states this id. */
export const itemOf = (key: string, id = `id-${key}`): Item => ({ key, id, claim: { id, memo: `record ${key}` } });

/** One day in milliseconds, for `now` and `ttlMs`. */
export const DAY_MS = 86_400_000;

export interface Limits {
  readonly itemsMax: number;
  readonly ttlMs: number;
}

/** The result of `createInbox`. `now` is the wall clock, in milliseconds. */
export interface Inbox<Saved = Json> {
  add(now: number, item: Item): void;
  list(now: number): readonly Item[];
  save(): Saved;
}

/** Makes an inbox. `saved` is the result of `save` from before the restart. It is missing at the very first start. */
export type CreateInbox<Saved = Json> = (limits: Limits, saved?: Saved) => Inbox<Saved>;

/** An answer, or a function that returns it. */
type Answer<Question extends readonly unknown[], Value> = Value | ((...question: Question) => Value);

/** The balance of each member in hours, by name. */
type Balances = { readonly [name: string]: number };

/** One entry of question 09.9: its author signs that `to` worked `hours` hours. */
export interface Payment {
  readonly id: string;
  readonly author: string;
  readonly to: string;
  readonly hours: number;
  /** The id of the author's entry before this one. */
  readonly previous: string | null;
  /** The nodes that have this entry before the two nodes meet. */
  readonly on: readonly string[];
}

/** The answer to question 09.9: the balances on ben's node, on cleo's, and with the entries of both. */
export type Trace = Answer<
  [payments: readonly Payment[]],
  { readonly onBen: Balances; readonly onCleo: Balances; readonly together: Balances }
>;

/** The conditions of question 09.10. */
export interface Split {
  /** This node must count `entry`. The other two nodes must count the conflicting entry. */
  readonly node: string;
  readonly entry: string;
  /** mallory gives one entry to `node`, one to this node, and nothing more. */
  readonly second: string;
  /** `node` never meets this node. */
  readonly apart: string;
}

/** The answer to question 09.10: steps such as `'give a ann'` and `'meet ann ben'`. */
export type Explain = Answer<[asked: Split], readonly string[]>;
