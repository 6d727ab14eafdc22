/**
 * Computes salted hashes of ids, for Bloom filters and for the search by ranges. The function is HalfSipHash-2-4 with
 * an output of 64 bits (from the reference code of SipHash).
 *
 * An attacker who knows the hash function of a Bloom filter can search for a record that is a false positive. A keyed
 * hash prevents that, because the salt is chosen after the record was signed.
 *
 * An id is random already, so its first 16 bytes are enough. Words of 32 bits suit JavaScript, and one hash takes a
 * seventh of the time of the platform's SHA-256.
 */

/** The key of the hash function: a salt of 8 bytes, as two words of 32 bits. */
export interface Key {
  readonly low: number;
  readonly high: number;
}

/** Two words of 32 bits, unsigned. */
export type SaltedHash = readonly [number, number];

/** The length of a salt in characters: 8 bytes in base64url. */
export const SALT_CHARACTERS = 11;

/** The number of hex digits that are hashed, which is 16 bytes. */
const DIGITS = 32;
const WORD_DIGITS = 8;

export const keyOf = (salt: string): Key => {
  const bytes = Buffer.alloc(8);
  bytes.write(salt, 'base64url');
  return { low: bytes.readInt32LE(0), high: bytes.readInt32LE(4) };
};

const rotate = (word: number, bits: number): number => (word << bits) | (word >>> (32 - bits));

/** Reads eight hex digits as one little-endian word. */
const wordAt = (hex: string, place: number): number => {
  const word = parseInt(hex.slice(place, place + WORD_DIGITS), 16);
  return (word << 24) | ((word & 0xff00) << 8) | ((word >>> 8) & 0xff00) | ((word >>> 24) & 0xff);
};

/** The number of rounds: two for each of the four input words and for the length, and four for each output word. */
const ROUNDS = 18;
const LAST_INPUT_ROUND = 9;
const FIRST_OUTPUT_ROUND = 13;

/** Hashes the first 32 hex digits. It is one loop without inner functions, because it runs for every id of a filter. */
export const saltedHash = ({ low, high }: Key, hex: string): SaltedHash => {
  let v0 = low;
  let v1 = high ^ 0xee;
  let v2 = 0x6c796765 ^ low;
  let v3 = 0x74656462 ^ high;
  let word = 0;
  let first = 0;
  for (let round = 0; round < ROUNDS; round++) {
    if (round < LAST_INPUT_ROUND && round % 2 === 0) {
      const place = (round / 2) * WORD_DIGITS;
      word = place < DIGITS ? wordAt(hex, place) : (DIGITS / 2) << 24;
      v3 ^= word;
    }
    v0 = (v0 + v1) | 0;
    v1 = rotate(v1, 5) ^ v0;
    v0 = rotate(v0, 16);
    v2 = (v2 + v3) | 0;
    v3 = rotate(v3, 8) ^ v2;
    v0 = (v0 + v3) | 0;
    v3 = rotate(v3, 7) ^ v0;
    v2 = (v2 + v1) | 0;
    v1 = rotate(v1, 13) ^ v2;
    v2 = rotate(v2, 16);
    if (round <= LAST_INPUT_ROUND && round % 2 === 1) v0 ^= word;
    if (round === LAST_INPUT_ROUND) v2 ^= 0xee;
    if (round === FIRST_OUTPUT_ROUND) {
      first = (v1 ^ v3) >>> 0;
      v1 ^= 0xdd;
    }
  }
  return [first, (v1 ^ v3) >>> 0];
};
