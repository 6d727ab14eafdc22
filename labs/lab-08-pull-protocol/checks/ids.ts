/**
 * Helpers for the checks of lab 08 (pull protocol): random entry ids and salts, correct Bloom filters of any shape
 * (number of bits and hashes), false-positive rates, and the formatting of numbers.
 */
import { places, type Filter, type Shape } from '#given/lab-08-pull-protocol';
import { FILTER_HASHES_MAX } from '#contracts/messages.ts';
import { literalOf } from '#labs/harness/world/value-text.ts';
import type { Random } from '#reference/sim/random.ts';

const ID_DIGITS = 64;

/** Numbers of hashes that peers accept. */
export const HASHES = Array.from({ length: FILTER_HASHES_MAX }, (_, index) => index + 1);

export const drawIds = (random: Random, count: number): string[] => {
  const digits = Buffer.from(random.bytes((count * ID_DIGITS) / 2)).toString('hex');
  return Array.from({ length: count }, (_, place) =>
    digits.slice(place * ID_DIGITS, (place + 1) * ID_DIGITS),
  );
};

/**
 * Makes distinct ids from a single random number, which is much faster for thousands of ids. They are distinct because
 * multiplying by an odd factor modulo 2^32 is one-to-one.
 */
export const countedIds = (random: Random, count: number): string[] => {
  const first = random.integer(2 ** 32);
  return Array.from({ length: count }, (_, index) =>
    (Math.imul(first + index, 0x9e3779b1) >>> 0)
      .toString(16)
      .padStart(8, '0')
      .repeat(ID_DIGITS / 8),
  );
};

/** 8 random bytes, as the node draws them for each filter. */
export const drawSalt = (random: Random): string =>
  Buffer.from(random.bytes(8)).toString('base64url');

/** Builds the only correct filter of these ids with this shape and salt. */
export const filterOf = (ids: readonly string[], { bits, hashes }: Shape, salt: string): Filter => {
  const filter = { salt, bits, hashes, data: new Uint8Array(bits / 8) };
  for (const id of ids) {
    for (const place of places(filter, id)) filter.data[place >> 3]! |= 1 << (place & 7);
  }
  return filter;
};

/** The expected false-positive rate of a filter with `count` ids (Bloom 1970). */
export const falsePositiveRate = ({ bits, hashes }: Shape, count: number): number =>
  (1 - Math.exp((-hashes * count) / bits)) ** hashes;

/** The number of hashes that gives a filter of this size the lowest rate. */
export const bestHashes = (bits: number, count: number): number =>
  HASHES.reduce((best, hashes) =>
    falsePositiveRate({ bits, hashes }, count) < falsePositiveRate({ bits, hashes: best }, count)
      ? hashes
      : best,
  );

/** Formats a number as in `12 000`. */
export const thousands = (count: number): string =>
  literalOf(count).replaceAll(/(?<!\..*)\B(?=(?:\d{3})+\b)/g, ' ');

/** Formats a count as in `1 000 ids`. */
export const idsText = (count: number): string =>
  `${thousands(count)} ${count === 1 ? 'id' : 'ids'}`;

/** Formats a shape as in `1 024 bits, 7 hashes`. */
export const shapeText = ({ bits, hashes }: Shape): string =>
  `${thousands(bits)} bits, ${literalOf(hashes)} ${hashes === 1 ? 'hash' : 'hashes'}`;

/** Formats a bit position as in `position 9 (value 2 in byte 1)`. */
export const positionText = (position: number): string =>
  `position ${position} (value ${1 << (position & 7)} in byte ${position >> 3})`;

/** Formats a size as in `12.3 kB`. */
export const sizeText = (bytes: number): string => `${(bytes / 1_000).toFixed(1)} kB`;

/** The beginning of an id, as people compare it. */
export const short = (id: string): string => `${id.slice(0, 8)}...`;
