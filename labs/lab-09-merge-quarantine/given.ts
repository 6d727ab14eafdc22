/** Given: the types of lab 09, `families`, and entries and items for your own tests. The lab page explains them. */
import type { Json } from '#contracts/identifiers.ts';

/** A signed entry, without what it pays. */
export interface Entry {
  /** In the checks `ann#2`, or `ann#2a` if there are several. In a node it is a long hash. */
  readonly id: string;
  readonly author: string;
  /** The entry that the same author signed before this one. `null` in a first entry. */
  readonly previous: string | null;
  /** Entries of others that this one depends on. */
  readonly parents: readonly string[];
}

/**
 * Groups entries: those of one author with the same `previous` are together. An honest author signs one entry after
 * another, so these groups have one entry each.
 */
export const families = (entries: readonly Entry[]): readonly (readonly Entry[])[] => {
  const groups = new Map<string, Entry[]>();
  for (const entry of entries) {
    const name = JSON.stringify([entry.author, entry.previous]);
    if (!groups.has(name)) groups.set(name, []);
    groups.get(name)!.push(entry);
  }
  return [...groups.values()];
};

/** For your tests: an entry by hand, such as `signs('ann#2', 'ann#1')`. Its author is the part of the id before `#`. */
export const signs = (id: string, previous: string | null = null, parents: readonly string[] = []): Entry => ({ id, author: id.split('#')[0]!, previous, parents });

/** A fork choice rule. It returns the ids of the entries that count. */
export type Rule = (entries: readonly Entry[]) => ReadonlySet<string>;

/** What became of a batch. Each list has ids, in any order. */
export interface Report {
  /** New entries that count. */
  readonly accepted: readonly string[];
  /** New entries that do not count. */
  readonly quarantined: readonly string[];
  /** Entries that the node had before. */
  readonly duplicates: readonly string[];
  /** Entries from before that counted, and do not count any more. */
  readonly displaced: readonly string[];
}

/** Something that an operator should look at. */
export type Item = {
  /** The hash of the whole entry. Different entries have different keys. */
  readonly key: string;
  /** The id that the entry states. Nobody has checked it. */
  readonly id: string;
  /** The unverified entry: any JSON. */
  readonly claim: Json;
};

/** For your tests: the item of an entry that states this id. */
export const itemOf = (key: string, id = `id-${key}`): Item => ({ key, id, claim: { id, memo: `record ${key}` } });

/** A day, for `now` and `ttlMs`. */
export const DAY_MS = 86_400_000;

export interface Limits {
  readonly itemsMax: number;
  readonly ttlMs: number;
}

/** What `createInbox` returns. `now` is the wall clock, in milliseconds. */
export interface Inbox<Saved = Json> {
  add(now: number, item: Item): void;
  list(now: number): readonly Item[];
  save(): Saved;
}

/** `saved` is what `save` of the inbox before the restart returned. It is missing at the very first start. */
export type CreateInbox<Saved = Json> = (limits: Limits, saved?: Saved) => Inbox<Saved>;

/** An answer, or a function that returns it. */
type Answer<Question extends readonly unknown[], Value> = Value | ((...question: Question) => Value);

/** Hours by name. */
type Balances = { readonly [name: string]: number };

/** One entry of question 09.9: its author signs that `to` worked `hours` hours. */
export interface Payment {
  readonly id: string;
  readonly author: string;
  readonly to: string;
  readonly hours: number;
  /** The id of the author's entry before this one. */
  readonly previous: string | null;
  /** The nodes that have it before the two meet. */
  readonly on: readonly string[];
}

/** 09.9 The balances on ben's node, on cleo's, and with the entries of both. */
export type Trace = Answer<
  [payments: readonly Payment[]],
  { readonly onBen: Balances; readonly onCleo: Balances; readonly together: Balances }
>;

/** What is asked in question 09.10. */
export interface Split {
  /** This node must count `entry`, and the two others the other one. */
  readonly node: string;
  readonly entry: string;
  /** mallory gives one entry to `node`, one to this node, and nothing more. */
  readonly second: string;
  /** `node` never meets this one. */
  readonly apart: string;
}

/** 09.10 Such as `'give a ann'` and `'meet ann ben'`. */
export type Explain = Answer<[asked: Split], readonly string[]>;
