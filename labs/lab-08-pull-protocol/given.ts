/** Given: the types of lab 08, and the places of an id in a filter. The lab page explains them. */
import { keyOf, saltedHash } from '#reference/layers/reconciliation/salted.ts';

/** How many entries of each author a node has: `{ ann: 4, ben: 2 }`. An author that is not in it has 0. */
export type Clock = { readonly [author: string]: number };

/** Entries of one author, from one number to another. Both ends belong to it. */
export interface Run {
  readonly author: string;
  readonly from: number;
  readonly to: number;
}

/** How large a filter is, and how many places each id has in it. */
export interface Shape {
  readonly bits: number;
  readonly hashes: number;
}

/** A set of ids in a few bits. */
export interface Filter extends Shape {
  /** 11 random letters. With another salt, each id has other places. */
  readonly salt: string;
  /** `bits / 8` bytes. Bit 0 is the lowest bit of byte 0, and bit 8 is the lowest bit of byte 1. */
  readonly data: Uint8Array;
}

/** An entry, as far as this lab needs it. */
export interface Entry {
  readonly id: string;
  /** The ids of the entries that it names. A node can store it only if it has all of them. */
  readonly links: readonly string[];
  /** Its size in a message. */
  readonly bytes: number;
}

/** The key of the last salt: most filters are asked about many ids, one after the other. */
let last = { salt: '', key: keyOf('') };

/** The places of an id in a filter: as many as `hashes`, each a number from 0 to `bits - 1`. */
export const places = (
  { salt, bits, hashes }: Omit<Filter, 'data'>,
  id: string,
): readonly number[] => {
  if (salt !== last.salt) last = { salt, key: keyOf(salt) };
  const [first, second] = saltedHash(last.key, id);
  const found: number[] = [];
  for (let index = 0; index < hashes; index++) {
    found.push((first + index * (second | 1)) & (bits - 1));
  }
  return found;
};

type Answer<Question, Value> = Value | ((question: Question) => Value);

/** What your node has, and what a peer claims. */
export interface Digest {
  readonly held: Clock;
  readonly claimed: Clock;
  /** Yours, and the one in the digest. */
  readonly fingerprints: readonly [string, string];
}

/** 08.9 What the node asks for after each digest, by its letter: `'nothing'`, `'filter'` or `'ann 2..5'`. */
export type Trace = Answer<
  { readonly [letter: string]: Digest },
  { readonly [letter: string]: string }
>;

/** An entry of question 08.10, by its author. */
export type Name = 'ann' | 'ben' | 'cleo' | 'dora' | 'eve' | 'finn';

/** The two places of each entry. */
export type Places = { readonly [name in Name]: readonly number[] };

/** The places with two salts. */
export interface Tables {
  readonly first: Places;
  readonly second: Places;
}

/** 08.10 The entries that the node has, and the one that never comes. */
export type Explain = Answer<Tables, { readonly has: readonly Name[]; readonly lacks: Name }>;
