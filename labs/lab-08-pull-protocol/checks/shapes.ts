/** 08.2: sizes that peers accept, and the number of places that fits each size. */
import { check, type Check, type Finding } from '#checkpoint';
import type { Shape } from '#given/lab-08-pull-protocol';
import { FILTER_BITS_MAX, FILTER_HASHES_MAX } from '#contracts/messages.ts';
import { counted } from '#labs/harness/context/layout.ts';
import { functionsOf } from '../parts.ts';
import { bestHashes, HASHES, thousands, wrongShare } from './ids.ts';

const BITS_MIN = 64;
/** So much more often than necessary may a filter be wrong: the best number of hashes, rounded down, is right too. */
const SLACK = 1.18;
/** A filter that is wrong less often is never wrong in practice. */
const NEVER = 5e-4;

/** JSON has no Infinity. */
interface Seen {
  readonly bits: string;
  readonly hashes: string;
}

const MISSING = 100_000;
const hiddenText = (share: number): string => thousands(Math.round(MISSING * share));

const idsText = (count: number): string => `${thousands(count)} ${count === 1 ? 'id' : 'ids'}`;

const judgeSize = ({ bits }: Shape): Pick<Finding, 'diagnosis' | 'headline'> | undefined => {
  if (!Number.isInteger(Math.log2(bits))) {
    return { diagnosis: 'no-power-of-two', headline: `Peers refuse a filter of ${bits} bits` };
  }
  if (bits >= BITS_MIN && bits <= FILTER_BITS_MAX) return undefined;
  return {
    diagnosis: 'no-size-of-a-filter',
    headline: `Peers refuse a filter of ${thousands(bits)} bits`,
  };
};

export const shapeCheck: Check = check({
  id: '08.2',
  law: 'Peers accept every filter, and it has the fewest false positives for its size',
  points: 12,
  place: { file: 'filter.ts', symbol: 'shape' },
  inputs: ({ random }): readonly number[] => {
    const drawn = Array.from({ length: 20 }, () => random.integer(2 ** (4 + random.integer(12))));
    return [100, 1_000, 0, 1, 3, 12, 140, 150, 3_000, 8_192, 20_000, 100_000, ...drawn];
  },
  observe(parts, count: number): Seen {
    const { bits, hashes } = functionsOf(parts).shape(count);
    return { bits: String(bits), hashes: String(hashes) };
  },
  judge(count, seen): Finding | undefined {
    const shape = { bits: Number(seen.bits), hashes: Number(seen.hashes) };
    const common = {
      input: idsText(count),
      saw: `${Number.isInteger(shape.bits) ? thousands(shape.bits) : seen.bits} bits, ${counted(shape.hashes, 'hash', 'hashes')}`,
    };
    const size = judgeSize(shape);
    if (size) {
      return {
        ...size,
        ...common,
        expected: `a power of two from ${BITS_MIN} to ${thousands(FILTER_BITS_MAX)}`,
        because: 'peers use the lowest bits of a hash as the place, and limit their own work',
      };
    }
    if (!HASHES.includes(shape.hashes)) {
      return {
        diagnosis: 'no-number-of-hashes',
        headline: `Peers refuse a filter with ${seen.hashes} hashes`,
        ...common,
        expected: `a whole number of hashes from 1 to ${FILTER_HASHES_MAX}`,
        because: 'each id needs at least one place, and each place costs time',
      };
    }
    const share = wrongShare(shape, count);
    const hashes = bestHashes(shape.bits, count);
    const best = wrongShare({ ...shape, hashes }, count);
    if (share <= Math.max(NEVER, SLACK * best)) return undefined;
    const isMore = hashes > shape.hashes;
    return {
      diagnosis: isMore ? 'too-few-hashes' : 'too-many-hashes',
      headline: `This filter hides ${hiddenText(share)} of ${thousands(MISSING)} missing ids; the best of its size hides ${hiddenText(best)}`,
      ...common,
      expected: `${isMore ? 'more' : 'fewer'} hashes for this size`,
      because: isMore
        ? 'a filter is best when half of its bits are 1; here fewer are, and ids can share a place'
        : 'each place sets a bit, and when almost all bits are set, every id seems to be there',
    };
  },
  inputText: idsText,
  proves: (count) => `${count} sizes of a log`,
});
