/**
 * A Bloom filter of record ids, whose size depends on the number of ids (Bloom 1970). All bit positions of an id are
 * derived from two hashes (double hashing, Kirsch and Mitzenmacher 2006).
 *
 * It has no false negatives. Its rate of false positives is at most 2.2 % up to 8 192 ids, 4.3 % at 10 000, and 78 % at
 * 100 000. Each filter has its own salt, so two filters have different false positives.
 */
import type { RecordId } from '#contracts/identifiers.ts';
import { FILTER_BITS_MAX, FILTER_HASHES_MAX, type Filter } from '#contracts/messages.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import { keyOf, SALT_CHARACTERS, saltedHash } from './salted.ts';

/** The most ids for which a filter is useful. With more, even the largest filter has too many false positives. */
export const FILTER_IDS_MAX = 8_192;
const FILTER_BITS_MIN = 64;
const BITS_PER_ID = 8;
/** The extra tolerance, in ids, when the stated and the estimated count are compared. It matters for small filters. */
const COUNT_SLACK = 4;

/** A filter that can be queried. A "no" from `has` is always right, and a "yes" may be a false positive. */
export interface BloomFilter {
  has(id: RecordId): boolean;
}

const powerOfTwoFrom = (size: number): number => 2 ** Math.ceil(Math.log2(size));

/** The number of bits and of hash functions for `count` ids. The optimal number of hashes sets half of the bits. */
export const shapeOf = (count: number): Pick<Filter, 'bits' | 'hashes'> => {
  const wanted = Math.max(FILTER_BITS_MIN, BITS_PER_ID * count);
  const bits = Math.min(FILTER_BITS_MAX, powerOfTwoFrom(wanted));
  const best = Math.round((bits / Math.max(1, count)) * Math.LN2);
  return { bits, hashes: Math.min(FILTER_HASHES_MAX, Math.max(1, best)) };
};

/** Makes a filter that contains these ids, in the form that messages carry. */
export const fill = (ids: readonly RecordId[], salt: string): Filter => {
  const shape = shapeOf(ids.length);
  const key = keyOf(salt);
  const data = Buffer.alloc(shape.bits / 8);
  // An id sets the bits first + i * step. The step is odd and the size a power of two, so these bits all differ.
  for (const id of ids) {
    const [first, second] = saltedHash(key, id);
    for (let index = 0; index < shape.hashes; index++) {
      const bit = (first + index * (second | 1)) & (shape.bits - 1);
      data[bit >> 3]! |= 1 << (bit & 7);
    }
  }
  return { salt, ...shape, count: ids.length, data: data.toString('base64url') };
};

/** Makes a filter that tests ids against these bits. It validates nothing, so use `openFilter` for a peer's filter. */
export const lookIn = (
  { salt, bits, hashes }: Pick<Filter, 'salt' | 'bits' | 'hashes'>,
  data: Uint8Array,
): BloomFilter => {
  const key = keyOf(salt);
  return {
    has(id) {
      const [first, second] = saltedHash(key, id);
      for (let index = 0; index < hashes; index++) {
        const bit = (first + index * (second | 1)) & (bits - 1);
        if ((data[bit >> 3]! & (1 << (bit & 7))) === 0) return false;
      }
      return true;
    },
  };
};

const bitsSetIn = (data: Uint8Array): number => {
  let set = 0;
  for (const byte of data) for (let rest = byte; rest > 0; rest &= rest - 1) set += 1;
  return set;
};

/** Estimates the number of ids in a filter from the number of bits that are set. */
export const estimate = ({ bits, hashes }: Pick<Filter, 'bits' | 'hashes'>, set: number): number =>
  set >= bits ? Infinity : -(bits / hashes) * Math.log(1 - set / bits);

/** Validates a filter from a peer: its shape, and whether its bits are plausible for the stated number of ids. */
export const openFilter = (filter: Filter): Outcome<BloomFilter, 'filter_refused'> => {
  const { salt, bits, hashes, count } = filter;
  const refuse = (reason: string) => refused('filter_refused' as const, reason);
  const isPower = Number.isInteger(Math.log2(bits));
  if (!isPower || bits < FILTER_BITS_MIN || bits > FILTER_BITS_MAX) {
    return refuse(`expected a power of two from 64 to ${FILTER_BITS_MAX} bits, came ${bits}`);
  }
  if (!Number.isInteger(hashes) || hashes < 1 || hashes > FILTER_HASHES_MAX) {
    return refuse(`expected 1 to ${FILTER_HASHES_MAX} hashes, came ${hashes}`);
  }
  if (salt.length !== SALT_CHARACTERS) return refuse('expected a salt of 8 bytes');
  const data = Buffer.from(filter.data, 'base64url');
  if (data.length !== bits / 8) {
    return refuse(`expected ${bits / 8} bytes for ${bits} bits, came ${data.length}`);
  }
  const estimated = estimate(filter, bitsSetIn(data));
  if (estimated === Infinity) return refuse('every bit is set: it claims everything');
  if (estimated > 2 * count + COUNT_SLACK || count > 2 * estimated + COUNT_SLACK) {
    return refuse(`it claims ${count} ids and holds about ${Math.round(estimated)}`);
  }
  return accepted(lookIn(filter, data));
};
