/** Ids as entries have them, filters of any shape, and numbers in words. */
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

/** Different ids from a single draw, which is much faster for thousands. An odd factor maps no two numbers to one. */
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

/** The one right filter of these ids with this shape and salt. */
export const filterOf = (ids: readonly string[], { bits, hashes }: Shape, salt: string): Filter => {
  const filter = { salt, bits, hashes, data: new Uint8Array(bits / 8) };
  for (const id of ids) {
    for (const place of places(filter, id)) filter.data[place >> 3]! |= 1 << (place & 7);
  }
  return filter;
};

/** The share of other ids that a filter seems to have (Bloom 1970). */
export const falsePositiveRate = ({ bits, hashes }: Shape, count: number): number =>
  (1 - Math.exp((-hashes * count) / bits)) ** hashes;

/** The number of hashes that gives a filter of this size the lowest rate. */
export const bestHashes = (bits: number, count: number): number =>
  HASHES.reduce((best, hashes) =>
    falsePositiveRate({ bits, hashes }, count) < falsePositiveRate({ bits, hashes: best }, count)
      ? hashes
      : best,
  );

/** `12 000`. */
export const thousands = (count: number): string =>
  literalOf(count).replaceAll(/(?<!\..*)\B(?=(?:\d{3})+\b)/g, ' ');

/** `1 000 ids`. */
export const idsText = (count: number): string =>
  `${thousands(count)} ${count === 1 ? 'id' : 'ids'}`;

/** `1 024 bits, 7 hashes`. */
export const shapeText = ({ bits, hashes }: Shape): string =>
  `${thousands(bits)} bits, ${literalOf(hashes)} ${hashes === 1 ? 'hash' : 'hashes'}`;

/** `position 9 (value 2 in byte 1)`. */
export const positionText = (position: number): string =>
  `position ${position} (value ${1 << (position & 7)} in byte ${position >> 3})`;

/** `12.3 kB`. */
export const sizeText = (bytes: number): string => `${(bytes / 1_000).toFixed(1)} kB`;

/** The beginning of an id, as people compare it. */
export const short = (id: string): string => `${id.slice(0, 8)}...`;
