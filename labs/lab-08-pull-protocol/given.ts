/**
 * Given in lab 08 (pull protocol): the types, the bit positions of an id in a Bloom filter, and ids, salts and entries
 * for your own tests.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { keyOf, saltedHash } from '#reference/layers/reconciliation/salted.ts';

/** A version vector: how many entries of each author a node has, as in `{ ann: 4, ben: 2 }`. Other authors have 0. */
export type Clock = { readonly [author: string]: number };

/** A range: the entries of one author from one sequence number to another, both included. */
export interface Run {
  readonly author: string;
  readonly from: number;
  readonly to: number;
}

/** The size m of a filter, and the number k of bit positions that each id has in it. */
export interface Shape {
  readonly bits: number;
  readonly hashes: number;
}

/** A Bloom filter. */
export interface Filter extends Shape {
  /** 11 random characters. With another salt, each id has other positions. */
  readonly salt: string;
  /** `bits / 8` bytes. Bit 0 is the lowest bit of byte 0, and bit 8 is the lowest bit of byte 1. */
  readonly data: Uint8Array;
}

/** An entry, as far as this lab needs it. */
export interface Entry {
  readonly id: string;
  /** The ids of its parents. A node can store it only if it has all of them. */
  readonly links: readonly string[];
  /** The entry's size in a message, in bytes. */
  readonly bytes: number;
}

/** Caches the hash key of the last salt, because most filters are queried for many ids in a row. */
let last = { salt: '', key: keyOf('') };

/**
 * The bit positions of an id in a filter: as many as `hashes`, each a number from 0 to `bits - 1`. The caller must pass
 * an id that is a hash in hex digits. For a name such as `ann#1`, pass `idOf('ann#1')`.
 */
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

const hashOf = (text: string): Buffer => Buffer.from(sha256(new TextEncoder().encode(text)));

/** Makes an id for your tests: 64 hex digits, as in a real node. The same name gives the same id. */
export const idOf = (name: string): string => hashOf(name).toString('hex');

/** Makes a salt for your tests, in the format of a real node. The same name gives the same salt. */
export const saltOf = (name: string): string => hashOf(name).toString('base64url', 0, 8);

/** Makes an entry for your tests, with the id `idOf(name)`. Its parents are given by their names too. */
export const entryOf = (name: string, parents: readonly string[], bytes: number): Entry => ({
  id: idOf(name),
  links: parents.map(idOf),
  bytes,
});

type Answer<Question, Value> = Value | ((question: Question) => Value);

/** The version vector of your node, and the one in the digest of a peer. */
export interface Digest {
  readonly held: Clock;
  readonly claimed: Clock;
  /** The fingerprint of your node, and the one in the digest. */
  readonly fingerprints: readonly [string, string];
}

/**
 * The answer to question 08.9: the node's request after each digest, by the digest's letter. A request is `'nothing'`,
 * `'filter'` or a range such as `'ann 2..5'`.
 */
export type Trace = Answer<
  { readonly [letter: string]: Digest },
  { readonly [letter: string]: string }
>;

/** An entry of question 08.10, by its author. */
export type Name = 'ann' | 'ben' | 'cleo' | 'dora' | 'eve' | 'finn';

/** The two bit positions of each entry. */
export type Places = { readonly [name in Name]: readonly number[] };

/** The bit positions under the first salt and under the second. */
export interface Tables {
  readonly first: Places;
  readonly second: Places;
}

/** The answer to question 08.10: the entries that the node has, and the one that never arrives. */
export type Explain = Answer<Tables, { readonly has: readonly Name[]; readonly lacks: Name }>;
