/**
 * Seeded random numbers for the simulator. One seed defines a whole tree of streams: `fork` returns the stream for one
 * purpose, and its numbers depend only on the seed and the names, never on how much was drawn from other streams. So a
 * new use of randomness changes no other one, and an old seed still reproduces the old failure.
 *
 * The generator is xoshiro128** 1.1 (Blackman and Vigna, "Scrambled Linear Pseudorandom Number Generators", ACM TOMS
 * 47:4, 2021; prng.di.unimi.it/xoshiro128starstar.c). It has 128 bits of state and uses only 32-bit operations, which
 * are fast in JavaScript. The state is the beginning of the SHA-256 hash of the names, so that similar seeds (`1`, `2`,
 * ...) give unrelated streams. A weaker mixer such as splitmix32 has 32 bits of state, and two of 65 000 streams would
 * be expected to be the same.
 *
 * Do not use it for keys: anybody who sees a few outputs can compute the rest.
 */
import assert from 'node:assert/strict';
import { sha256 } from '@noble/hashes/sha2.js';

export interface Random {
  /** A uniform number in [0, 1), with 53 random bits. */
  next(): number;
  /** A uniform integer from 0 to `belowMax - 1`. */
  integer(belowMax: number): number;
  bytes(length: number): Uint8Array;
  /** A random item of the list, which must not be empty. */
  pick<Item>(list: readonly Item[]): Item;
  /** A shuffled copy of the list. Every order is equally likely (Fisher-Yates shuffle). */
  shuffle<Item>(list: readonly Item[]): Item[];
  /** Creates the child stream with this name. Every call with the same name gives the same sequence of numbers. */
  fork(name: string): Random;
}

export const createRandom = (seed: string): Random => createStream([seed]);

const createStream = (names: readonly string[]): Random => {
  // JSON keeps ['a', 'b'] and ['a/b'] apart. Joining the names with a separator would confuse some lists.
  const digest = sha256(new TextEncoder().encode(JSON.stringify(names)));
  const words = new DataView(digest.buffer, digest.byteOffset, 16);
  const word = xoshiro128starstar([
    words.getUint32(0),
    words.getUint32(4),
    words.getUint32(8),
    words.getUint32(12),
  ]);

  const next = (): number => ((word() >>> 5) * 2 ** 26 + (word() >>> 6)) / 2 ** 53;

  const integer = (belowMax: number): number => {
    assert(Number.isSafeInteger(belowMax) && belowMax > 0, `no integer is below ${belowMax}`);
    return Math.floor(next() * belowMax);
  };

  return {
    next,
    integer,
    bytes: (length) => Uint8Array.from({ length }, () => word() >>> 24),
    pick(list) {
      assert(list.length > 0, 'nothing to pick from');
      return list[integer(list.length)]!;
    },
    shuffle(list) {
      const shuffled = [...list];
      for (let last = shuffled.length - 1; last > 0; last--) {
        const other = integer(last + 1);
        [shuffled[last], shuffled[other]] = [shuffled[other]!, shuffled[last]!];
      }
      return shuffled;
    },
    fork: (name) => createStream([...names, name]),
  };
};

/**
 * The bare generator: each call returns the next 32-bit word. It is exported to be checked against the published test
 * vectors.
 */
export const xoshiro128starstar = (
  state: readonly [number, number, number, number],
): (() => number) => {
  let [s0, s1, s2, s3] = state;
  assert((s0 | s1 | s2 | s3) !== 0, 'a state of zeros gives zeros for ever');
  return () => {
    const result = Math.imul(rotateLeft(Math.imul(s1, 5), 7), 9) >>> 0;
    const shifted = s1 << 9;
    s2 ^= s0;
    s3 ^= s1;
    s1 ^= s2;
    s0 ^= s3;
    s2 ^= shifted;
    s3 = rotateLeft(s3, 11);
    return result;
  };
};

const rotateLeft = (word: number, bits: number): number => (word << bits) | (word >>> (32 - bits));
