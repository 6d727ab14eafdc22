/**
 * The part of check 08.3 in lab 08 (pull protocol) that tests `has` alone, on Bloom filters as a peer would send them.
 * Each filter is built for the one id that is looked up.
 */
import type { Finding, Parts, Replaceable } from '#checkpoint';
import { idOf, places, saltOf, type Shape } from '#given/lab-08-pull-protocol';
import { BYTE_FORMS, handOver, type ByteForm } from '#labs/harness/checks/awkward.ts';
import { named } from '#labs/harness/checks/calling.ts';
import { counted } from '#labs/harness/context/layout.ts';
import { functionsOf } from '../parts.ts';
import { filterOf, HASHES, positionText, short, thousands } from './ids.ts';
import { remembers, sideEffectOf, watch, type Sharing, type Watched } from './side-effects.ts';

interface Lookup extends Shape {
  readonly id: string;
  readonly salt: string;
  /**
   * The bits that are 1: the id's own bits, or all bits. A number means all bits except the id's position with that
   * index.
   */
  readonly ones: 'own' | 'all' | number;
  readonly form: ByteForm;
}

/** One call of `has`, perhaps after another one. */
export interface Lookups extends Sharing {
  readonly lookup: Lookup;
  readonly earlier?: Partial<Lookup>;
}

const SHARED_DIGITS = '0'.repeat(16);

type Case = readonly [lookup: Partial<Lookup>, earlier?: Partial<Lookup>];

const CASES: readonly Case[] = [
  ...HASHES.map((hashes) => [{ hashes }] as const),
  ...HASHES.map((hashes) => [{ hashes, ones: hashes - 1 }] as const),
  ...HASHES.map((hashes) => [{ hashes: 16, ones: hashes - 1 }] as const),
  [{ ones: 'all' }],
  [{ bits: 65_536 }],
  [{}, { salt: saltOf('earlier') }],
  [{}, { bits: 65_536 }],
  [{}, { hashes: 16 }],
  [{}, { ones: 0 }],
  [{ ones: 0 }, { ones: 'own' }],
  ...[128, 256, 512, 2_048, 4_096, 32_768].map((bits) => [{ bits, hashes: 16 }] as const),
];

/**
 * Cases in which `data` is a view or a Buffer. They are only a probe (a test without points), because the node copies
 * the data of a filter into a new Uint8Array.
 */
export const VIEWS: readonly Case[] = [
  [{ form: 'view' }],
  [{ form: 'buffer' }],
  [{ form: 'view', ones: 0 }],
];

export const SIMILAR_IDS: readonly Case[] = [
  [{ id: SHARED_DIGITS.padEnd(64, '1') }, { id: SHARED_DIGITS.padEnd(64, '2') }],
];

/**
 * Makes the inputs for these cases. Each has its own id and salt, so that only its `earlier` call can leave something
 * in a cache.
 */
export const lookups = (cases = CASES): readonly Lookups[] =>
  cases.map(([lookup, earlier], index) => {
    const own = { id: idOf(`lookup ${index}`), salt: saltOf(`lookup ${index}`) };
    return {
      lookup: { ...own, bits: 64, hashes: 3, ones: 'own', form: 'plain', ...lookup },
      ...(earlier && { earlier }),
    };
  });

const zeroIn = (lookup: Lookup): number | undefined =>
  typeof lookup.ones === 'number' ? places(lookup, lookup.id)[lookup.ones] : undefined;

export const observeLookups = (
  parts: Parts,
  { lookup, earlier, ...sharing }: Lookups,
): Watched<boolean> => {
  const ask = (name: string, asked: Lookup): Watched<boolean> => {
    const made = filterOf([asked.id], asked, asked.salt);
    const zero = zeroIn(asked);
    if (asked.ones !== 'own') made.data.fill(0xff);
    if (zero !== undefined) made.data[zero >> 3]! ^= 1 << (zero & 7);
    return handOver(made.data, asked.form, (data) => {
      const filter = { ...made, data };
      const call = () => named(name, () => functionsOf(parts).has(filter, asked.id));
      return watch(sharing, { given: [filter], call, copy: Boolean });
    });
  };
  if (earlier) ask('has, before', { ...lookup, ...earlier });
  return ask('has', lookup);
};

const DIFFERENCES: { readonly [field: string]: string } = {
  salt: 'only the salt of the filter was different',
  bits: 'the filter had more bits',
  hashes: 'the filter had more hashes',
  ones: 'only the data of the filter was different',
  id: 'the id was another one with the same first digits',
};

export const lookupsText = ({ lookup, earlier }: Lookups): string =>
  [
    `the id ${short(lookup.id)} and a peer's filter of ${thousands(lookup.bits)} bits and ${counted(lookup.hashes, 'hash', 'hashes')}`,
    ...(lookup.ones === 'all' ? ['all its bits are 1'] : []),
    ...(lookup.form === 'plain' ? [] : [`its data is ${BYTE_FORMS[lookup.form]}`]),
    ...Object.keys(earlier ?? {}).map((field) => `in the call before, ${DIFFERENCES[field]}`),
  ].join('; ');

/**
 * The finding for a wrong answer of `has` about an id with these bit positions. `zero` is a position whose bit is 0, or
 * undefined if all are 1.
 */
export const wrongLookup = (positions: readonly number[], zero: number | undefined): Finding => ({
  ...(zero === undefined
    ? {
        diagnosis: 'denies-an-id',
        headline: 'has gives a false negative: it returns false for an id that was added',
        saw: 'false',
        expected: `true: the bits at its positions ${positions.join(' ')} are all 1`,
      }
    : {
        diagnosis: 'believes-too-much',
        headline: 'has says that an id is in the filter, although one of its bits is 0',
        saw: 'true',
        expected: `false: its positions are ${positions.join(' ')}, and ${positionText(zero)} is 0`,
      }),
  because: 'a filter has an id exactly if the bits at all positions of the id are 1',
  place: { file: 'filter.ts', symbol: 'has' },
});

export const judgeLookups = (
  asked: Lookups,
  { result, sideEffect }: Watched<boolean>,
): Finding | undefined => {
  const { lookup, earlier } = asked;
  const [input, zero] = [lookupsText(asked), zeroIn(lookup)];
  const finding = { ...wrongLookup(places(lookup, lookup.id), zero), input, call: 'has' };
  if (sideEffect) return { ...finding, ...sideEffectOf('has', sideEffect, input) };
  return result === (zero === undefined)
    ? undefined
    : { ...finding, ...(earlier && remembers('has')) };
};

/**
 * Later checks can use the reference's `has` if the learner's fails 08.3 but is basically right: its answer depends on
 * the id, in a filter in which half of the bits are 1.
 */
export const HAS: Replaceable = {
  file: 'filter.ts',
  symbols: ['has'],
  checks: ['08.3'],
  hasTheIdea(parts) {
    const data = new Uint8Array(8).fill(0xff, 4);
    const answers = [1, 2].flatMap((hashes) =>
      lookups().map(({ lookup: { id, salt } }) =>
        functionsOf(parts).has({ bits: 64, hashes, salt, data }, id),
      ),
    );
    return new Set(answers).size === 2;
  },
};
