/**
 * Check 08.2 of lab 08 (pull protocol): `shape` must choose a Bloom filter size that peers accept, and a good number of
 * hashes for that size.
 */
import { check, type Check, type Finding, type Replaceable } from '#checkpoint';
import type { Shape } from '#given/lab-08-pull-protocol';
import { FILTER_BITS_MAX, FILTER_HASHES_MAX } from '#contracts/messages.ts';
import { around } from '#labs/harness/checks/awkward.ts';
import { named } from '#labs/harness/checks/calling.ts';
import { literalOf } from '#labs/harness/world/value-text.ts';
import { functionsOf } from '../parts.ts';
import { bestHashes, falsePositiveRate, HASHES, idsText, shapeText, thousands } from './ids.ts';
import { sideEffectOf, watch, type Sharing, type SideEffect } from './side-effects.ts';

export const BITS_MIN = 64;
/**
 * The factor by which a false-positive rate may exceed the lowest possible one. It allows the best number of hashes,
 * rounded up or down.
 */
const TOLERANCE = 1.18;
/** Every rate up to this one passes. */
const RATE_NEGLIGIBLE = 5e-4;
const COUNT_MAX = 1_000_000;

/** A special `count` that stands for all counts of `sweep`. */
const SWEEP = -1;

/**
 * All small counts, large ones in steps of 1 %, and those around each power of two. With these, no verdict depends on
 * the seed.
 */
const sweep = (): readonly number[] => {
  const counts: number[] = [];
  for (let count = 0; count < COUNT_MAX; count += 1 + Math.floor(count / 100)) counts.push(count);
  for (let power = 128; power < COUNT_MAX; power *= 2) counts.push(...around(power));
  return [...counts, COUNT_MAX].sort((left, right) => left - right);
};

interface Asked extends Sharing {
  readonly count: number;
}

/** The numbers are strings, because JSON has no Infinity. */
interface Seen {
  readonly count: number;
  readonly bits: string;
  readonly hashes: string;
  readonly sideEffect?: SideEffect | undefined;
}

const percent = (rate: number): string => `${Number((100 * rate).toPrecision(3))} %`;

/** Why peers refuse a filter of this shape, if they do. */
export const refusalOf = (shape: Shape): Omit<Finding, 'saw'> | undefined => {
  const { bits } = shape;
  const isPower = Number.isInteger(Math.log2(bits));
  if (!isPower || bits < BITS_MIN || bits > FILTER_BITS_MAX) {
    return {
      diagnosis: isPower ? 'no-size-of-a-filter' : 'no-power-of-two',
      headline: `Peers refuse a filter of ${thousands(bits)} bits`,
      expected: `a power of two from ${BITS_MIN} to ${thousands(FILTER_BITS_MAX)}`,
      because: 'peers use the lowest bits of a hash as the position, and limit their own work',
    };
  }
  if (!HASHES.includes(shape.hashes)) {
    return {
      diagnosis: 'no-number-of-hashes',
      headline: `Peers refuse a filter with ${literalOf(shape.hashes)} hashes`,
      expected: `a whole number of hashes from 1 to ${FILTER_HASHES_MAX}`,
      because: 'each id needs at least one position, and each position costs time',
    };
  }
  return undefined;
};

/** What is wrong with this shape for `count` ids, if anything. */
export const wrongShape = (shape: Shape, count: number): Omit<Finding, 'saw'> | undefined => {
  const refusal = refusalOf(shape);
  if (refusal) return refusal;
  const { bits } = shape;
  const hashes = bestHashes(bits, count);
  const [rate, best] = [
    falsePositiveRate(shape, count),
    falsePositiveRate({ bits, hashes }, count),
  ];
  if (rate <= Math.max(RATE_NEGLIGIBLE, TOLERANCE * best)) return undefined;
  const exact = ((bits / count) * Math.LN2).toFixed(1);
  return {
    diagnosis: hashes > shape.hashes ? 'too-few-hashes' : 'too-many-hashes',
    headline: `This filter has ${percent(rate)} false positives; the best of its size has ${percent(best)}`,
    expected: `about ${hashes} as the number of hashes`,
    because: `the rate is lowest near k = (m/n) * ln 2, and for m = ${thousands(bits)} and n = ${thousands(count)} that is ${exact}`,
  };
};

/**
 * Later checks can use the reference's `shape` if the learner's fails 08.2 but is basically right: more ids get more
 * bits.
 */
export const SHAPE: Replaceable = {
  file: 'filter.ts',
  symbols: ['shape'],
  checks: ['08.2'],
  hasTheIdea: (parts) => functionsOf(parts).shape(100).bits < functionsOf(parts).shape(3_000).bits,
};

export const shapeCheck: Check = check({
  id: '08.2',
  law: 'Peers accept every filter, and it has the fewest false positives for its size',
  points: 12,
  place: { file: 'filter.ts', symbol: 'shape' },
  inputs: ({ random }): readonly Asked[] => {
    const drawn = Array.from({ length: 20 }, () => random.integer(2 ** (4 + random.integer(12))));
    return [100, 1_000, 0, 1, 3, 12, 140, 150, 3_000, 8_192, 20_000, 100_000, ...drawn, SWEEP].map(
      (count) => ({ count }),
    );
  },
  probes: [
    {
      name: 'memory-of-shape',
      inputs: () => [{ count: 100, isShared: true }],
      text: () => 'shape(1100) changes the result of shape(100)',
    },
  ],
  observe(parts, asked: Asked): Seen {
    const { shape } = functionsOf(parts);
    const shapeOf = (count: number): Shape => named(`shape(${count})`, () => shape(count));
    const count =
      asked.count === SWEEP
        ? (sweep().find((each) => wrongShape(shapeOf(each), each)) ?? COUNT_MAX)
        : asked.count;
    const { result, sideEffect } = watch(asked, {
      given: [],
      call: () => shapeOf(count),
      copy: ({ bits, hashes }) => ({ bits: literalOf(bits), hashes: literalOf(hashes) }),
      callAgain: () => shape(count + 1_000),
    });
    return { count, ...result, sideEffect };
  },
  judge(_, { count, bits, hashes, sideEffect }): Finding | undefined {
    const shape = { bits: Number(bits), hashes: Number(hashes) };
    const wrong = wrongShape(shape, count);
    if (!wrong) return sideEffect && sideEffectOf('shape', sideEffect, idsText(count));
    return { ...wrong, input: idsText(count), saw: shapeText(shape), call: `shape(${count})` };
  },
  inputText: ({ count }) =>
    count === SWEEP
      ? `counts from 0 to ${thousands(COUNT_MAX)}, one after the other`
      : idsText(count),
  proves: () => `sizes for 0 to ${idsText(COUNT_MAX)}`,
});
