/**
 * A fast BLAKE3 hash for the short inputs of the swarm: a state, a vote, a leaf, a pair of hashes.
 *
 * The library @noble/hashes defines the correct result, and hashes every input that is longer than one chunk (1 024
 * bytes). For one chunk, the library's overhead is far larger than the work itself. The compression function here,
 * seven rounds over sixteen local variables, is about ten times faster, so that a million agents can check what they
 * accept. A test compares it with the official test vectors, and with the library at every length.
 *
 * The code follows the specification (O'Connor, Aumasson, Neves, Wilcox-O'Hearn, 2020), sections 2.1 to 2.4.
 */
import { blake3 as ofAnyLength } from '@noble/hashes/blake3.js';

export const HASH_BYTES = 32;
const BLOCK_BYTES = 64;
const CHUNK_BYTES = 1_024;

const CHUNK_START = 1;
const CHUNK_END = 2;
const ROOT = 8;

/** The fractional parts of the square roots of the first eight primes, as in SHA-256. */
const INITIAL = Int32Array.of(
  0x6a09e667,
  0xbb67ae85,
  0x3c6ef372,
  0xa54ff53a,
  0x510e527f,
  0x9b05688c,
  0x1f83d9ab,
  0x5be0cd19,
);

/** The chaining value and the current block. All calls share them, which is safe because calls never overlap. */
const chaining = new Int32Array(8);
const block = new Int32Array(16);

const rotate16 = (word: number): number => (word >>> 16) | (word << 16);
const rotate12 = (word: number): number => (word >>> 12) | (word << 20);
const rotate8 = (word: number): number => (word >>> 8) | (word << 24);
const rotate7 = (word: number): number => (word >>> 7) | (word << 25);

/**
 * Mixes `block` into `chaining`. The counter of a first chunk is 0, so it is not a parameter. The words are local
 * variables and the quarter rounds are written out, because arrays and a loop over them cost four times as much.
 */
const compress = (length: number, flags: number): void => {
  let a0 = chaining[0]!;
  let a1 = chaining[1]!;
  let a2 = chaining[2]!;
  let a3 = chaining[3]!;
  let b0 = chaining[4]!;
  let b1 = chaining[5]!;
  let b2 = chaining[6]!;
  let b3 = chaining[7]!;
  let c0 = 0x6a09e667;
  let c1 = 0xbb67ae85 | 0;
  let c2 = 0x3c6ef372;
  let c3 = 0xa54ff53a | 0;
  let d0 = 0;
  let d1 = 0;
  let d2 = length;
  let d3 = flags;
  let m0 = block[0]!;
  let m1 = block[1]!;
  let m2 = block[2]!;
  let m3 = block[3]!;
  let m4 = block[4]!;
  let m5 = block[5]!;
  let m6 = block[6]!;
  let m7 = block[7]!;
  let m8 = block[8]!;
  let m9 = block[9]!;
  let m10 = block[10]!;
  let m11 = block[11]!;
  let m12 = block[12]!;
  let m13 = block[13]!;
  let m14 = block[14]!;
  let m15 = block[15]!;
  for (let round = 1; ; round++) {
    // The first four quarter rounds mix the columns.
    a0 = (a0 + b0 + m0) | 0;
    d0 = rotate16(d0 ^ a0);
    c0 = (c0 + d0) | 0;
    b0 = rotate12(b0 ^ c0);
    a0 = (a0 + b0 + m1) | 0;
    d0 = rotate8(d0 ^ a0);
    c0 = (c0 + d0) | 0;
    b0 = rotate7(b0 ^ c0);
    a1 = (a1 + b1 + m2) | 0;
    d1 = rotate16(d1 ^ a1);
    c1 = (c1 + d1) | 0;
    b1 = rotate12(b1 ^ c1);
    a1 = (a1 + b1 + m3) | 0;
    d1 = rotate8(d1 ^ a1);
    c1 = (c1 + d1) | 0;
    b1 = rotate7(b1 ^ c1);
    a2 = (a2 + b2 + m4) | 0;
    d2 = rotate16(d2 ^ a2);
    c2 = (c2 + d2) | 0;
    b2 = rotate12(b2 ^ c2);
    a2 = (a2 + b2 + m5) | 0;
    d2 = rotate8(d2 ^ a2);
    c2 = (c2 + d2) | 0;
    b2 = rotate7(b2 ^ c2);
    a3 = (a3 + b3 + m6) | 0;
    d3 = rotate16(d3 ^ a3);
    c3 = (c3 + d3) | 0;
    b3 = rotate12(b3 ^ c3);
    a3 = (a3 + b3 + m7) | 0;
    d3 = rotate8(d3 ^ a3);
    c3 = (c3 + d3) | 0;
    b3 = rotate7(b3 ^ c3);
    // The other four quarter rounds mix the diagonals.
    a0 = (a0 + b1 + m8) | 0;
    d3 = rotate16(d3 ^ a0);
    c2 = (c2 + d3) | 0;
    b1 = rotate12(b1 ^ c2);
    a0 = (a0 + b1 + m9) | 0;
    d3 = rotate8(d3 ^ a0);
    c2 = (c2 + d3) | 0;
    b1 = rotate7(b1 ^ c2);
    a1 = (a1 + b2 + m10) | 0;
    d0 = rotate16(d0 ^ a1);
    c3 = (c3 + d0) | 0;
    b2 = rotate12(b2 ^ c3);
    a1 = (a1 + b2 + m11) | 0;
    d0 = rotate8(d0 ^ a1);
    c3 = (c3 + d0) | 0;
    b2 = rotate7(b2 ^ c3);
    a2 = (a2 + b3 + m12) | 0;
    d1 = rotate16(d1 ^ a2);
    c0 = (c0 + d1) | 0;
    b3 = rotate12(b3 ^ c0);
    a2 = (a2 + b3 + m13) | 0;
    d1 = rotate8(d1 ^ a2);
    c0 = (c0 + d1) | 0;
    b3 = rotate7(b3 ^ c0);
    a3 = (a3 + b0 + m14) | 0;
    d2 = rotate16(d2 ^ a3);
    c1 = (c1 + d2) | 0;
    b0 = rotate12(b0 ^ c1);
    a3 = (a3 + b0 + m15) | 0;
    d2 = rotate8(d2 ^ a3);
    c1 = (c1 + d2) | 0;
    b0 = rotate7(b0 ^ c1);
    if (round === 7) break;
    // The permutation of the message words (table 2) consists of two cycles, and each is rotated by one position.
    const first = m0;
    m0 = m2;
    m2 = m3;
    m3 = m10;
    m10 = m12;
    m12 = m9;
    m9 = m11;
    m11 = m5;
    m5 = first;
    const second = m1;
    m1 = m6;
    m6 = m4;
    m4 = m7;
    m7 = m13;
    m13 = m14;
    m14 = m15;
    m15 = m8;
    m8 = second;
  }
  chaining[0] = a0 ^ c0;
  chaining[1] = a1 ^ c1;
  chaining[2] = a2 ^ c2;
  chaining[3] = a3 ^ c3;
  chaining[4] = b0 ^ d0;
  chaining[5] = b1 ^ d1;
  chaining[6] = b2 ^ d2;
  chaining[7] = b3 ^ d3;
};

/** Reads four bytes as one little-endian word. */
const wordAt = (bytes: Uint8Array, at: number): number =>
  bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24);

/** A buffer in which an incomplete last block is padded with zeros. */
const padded = new Uint8Array(BLOCK_BYTES);

const load = (bytes: Uint8Array, from: number, length: number): void => {
  if (length === BLOCK_BYTES) {
    for (let word = 0; word < 16; word++) block[word] = wordAt(bytes, from + 4 * word);
    return;
  }
  for (let at = 0; at < length; at++) padded[at] = bytes[from + at]!;
  padded.fill(0, length);
  for (let word = 0; word < 16; word++) block[word] = wordAt(padded, 4 * word);
};

const digest = (): Uint8Array => {
  const bytes = new Uint8Array(HASH_BYTES);
  for (let word = 0; word < 8; word++) {
    const value = chaining[word]!;
    bytes[4 * word] = value;
    bytes[4 * word + 1] = value >>> 8;
    bytes[4 * word + 2] = value >>> 16;
    bytes[4 * word + 3] = value >>> 24;
  }
  return bytes;
};

/** Resets the chaining value. It uses a loop, because `set` is slow for only eight words. */
const begin = (): void => {
  for (let word = 0; word < 8; word++) chaining[word] = INITIAL[word]!;
};

/** Leaves the hash of at most one chunk in `chaining`. */
const hashChunk = (bytes: Uint8Array): void => {
  const { length } = bytes;
  begin();
  let from = 0;
  let flags = CHUNK_START;
  for (; length - from > BLOCK_BYTES; from += BLOCK_BYTES) {
    load(bytes, from, BLOCK_BYTES);
    compress(BLOCK_BYTES, flags);
    flags = 0;
  }
  load(bytes, from, length - from);
  compress(length - from, flags | CHUNK_END | ROOT);
};

/** The BLAKE3 hash (32 bytes) of an input of any length. */
export const blake3 = (bytes: Uint8Array): Uint8Array => {
  if (bytes.length > CHUNK_BYTES) return ofAnyLength(bytes);
  hashChunk(bytes);
  return digest();
};

/**
 * Whether two hashes are equal. It uses a loop, because `every` with a closure costs ten times as much. It need not run
 * in constant time, because no secret is compared.
 */
export const sameHash = (left: Uint8Array, right: Uint8Array): boolean => {
  for (let at = 0; at < HASH_BYTES; at++) if (left[at] !== right[at]) return false;
  return true;
};
