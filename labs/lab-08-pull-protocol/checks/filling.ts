/**
 * Check 08.3 of lab 08 (pull protocol): `fill` must set the right bits of a Bloom filter, and `has` must read them
 * correctly.
 */
import { check, type Check, type Finding, type Parts } from '#checkpoint';
import { places, saltOf, type Filter } from '#given/lab-08-pull-protocol';
import { named } from '#labs/harness/checks/calling.ts';
import { counted } from '#labs/harness/context/layout.ts';
import { createRandom } from '#reference/sim/random.ts';
import { functionsOf } from '../parts.ts';
import { shape as referenceShape } from '../reference/filter.ts';
import { countedIds, drawSalt, filterOf, idsText, positionText, shapeText, short } from './ids.ts';
import {
  judgeLookups,
  lookups,
  lookupsText,
  observeLookups,
  SIMILAR_IDS,
  VIEWS,
  wrongLookup,
  type Lookups,
} from './lookups.ts';
import { refusalOf, SHAPE, wrongShape } from './shapes.ts';
import {
  remembers,
  sharedMemory,
  sideEffectOf,
  watch,
  type Sharing,
  type Watched,
} from './side-effects.ts';

const EARLIER = {
  salt: 'the same ids and another salt',
  id: 'the same salt, and one id in the middle was another one',
  length: 'the same salt and the same list, which has got one more id since',
  first: 'the same salt and the same list, which had only its first id then',
  empty: 'the same salt and the same list, which was empty then',
} as const;

interface Ids extends Sharing {
  /** The salt of the filter, which is also the seed for drawing the ids. */
  readonly salt: string;
  readonly count: number;
  /** If set, an earlier call is made first. The value says how that call differs. */
  readonly earlier?: keyof typeof EARLIER;
  /** All ids begin with the same 16 digits, and end with the same 32. */
  readonly areAlike?: boolean;
  /** If `fill` chooses a shape of its own, its false-positive rate is judged too. */
  readonly isRated?: boolean;
}

const fillText = ({ count, earlier, areAlike }: Ids): string =>
  `a filter of ${idsText(count)}${areAlike ? ' that differ only in the middle' : ''}${earlier ? `; the call before had ${EARLIER[earlier]}` : ''}`;

/**
 * The most ids that 08.8 ever passes to `fill`. They are tried here too, so that a wrong bit shows in this check first.
 */
const FILLED_MAX = 9_000;
/** The number of extra ids that are drawn, but not added to the filter. */
const OTHERS = 200;
/** The most ids in a filter for `has`. The size of that filter is still chosen for the full count. */
const LOOKED_UP_MAX = 1_100;
const OTHER_SALT = saltOf('another call');

const alike = (id: string): string => id.slice(0, 16).padStart(32, '0').padEnd(64, '0');

const isSet = ({ data }: Filter, position: number): boolean =>
  ((data[position >> 3] ?? 0) & (1 << (position & 7))) !== 0;

const bitsText = (byte = 0): string => byte.toString(2).padStart(8, '0');

/** Compares the filter's data with the correct data for these ids, and returns a finding if they differ. */
const wrongData = (filter: Filter, ids: readonly string[]): Finding | undefined => {
  const { bits, data } = filter;
  // If `bits` is no multiple of 8, that is a mistake of the shape, so the length may be rounded either way.
  if (Math.abs(data.length - bits / 8) >= 1) {
    return {
      diagnosis: 'other-length',
      headline: `The data of the filter has ${data.length} bytes for ${bits} bits`,
      saw: `${data.length} bytes`,
      expected: `${bits / 8} bytes`,
      because: 'a byte has 8 bits, and peers refuse a filter of another length',
    };
  }
  const right = filterOf(ids, filter, filter.salt);
  if (right.data.every((byte, index) => byte === data[index])) return undefined;
  const byteText = (each: Filter, position: number): string =>
    `byte ${position >> 3} is ${bitsText(each.data[position >> 3])}`;
  for (const [index, id] of ids.entries()) {
    const own = places(filter, id);
    const zeros = own.filter((position) => !isSet(filter, position));
    const [zero] = zeros;
    if (zero === undefined) continue;
    return {
      diagnosis: 'place-not-set',
      headline: `The filter has a false negative: id ${index + 1} of ${ids.length} has a bit that is 0`,
      saw: `0 at ${zeros.length} of the id's positions ${own.join(' ')}; ${byteText(filter, zero)}`,
      expected: `1 at ${positionText(zero)}: ${byteText(right, zero)}`,
      because:
        'a peer calls places with the salt, bits and hashes of your filter, and needs a 1 at each position',
    };
  }
  const extra = Array.from({ length: bits }).findIndex(
    (_, at) => isSet(filter, at) && !isSet(right, at),
  );
  return {
    diagnosis: 'place-set-for-nothing',
    headline: 'The filter has a 1 at a position that belongs to none of its ids',
    saw: `1 at ${positionText(extra)}: ${byteText(filter, extra)}`,
    expected: byteText(right, extra),
    because: 'each needless 1 makes false positives more likely',
  };
};

/** The filter is too large to send to the grader, so it is judged where it is made. */
const observeFill = (
  parts: Parts,
  asked: Ids,
  ids: string[],
  others: readonly string[],
): Finding | undefined => {
  const { fill, shape } = functionsOf(parts);
  const { salt, count, earlier } = asked;
  const given = (): readonly string[] => (asked.isShared ? ids : [...ids]);
  const before = (list: readonly string[], its: string) =>
    named('fill, before', () => fill(list, its));
  if (earlier === 'salt') before(given(), OTHER_SALT);
  if (earlier === 'id') before(ids.with(count >> 1, others[0]!), salt);
  if (earlier === 'length' || earlier === 'first' || earlier === 'empty') {
    const later = ids.splice({ length: -1, first: 1, empty: 0 }[earlier]);
    before(ids, salt);
    ids.push(...later);
  }
  const { result, sideEffect } = watch(asked, {
    given: [ids],
    call: () => named('fill', () => fill(given(), salt)),
    copy: ({ salt: its, bits, hashes, data }): Filter => ({
      salt: its,
      bits,
      hashes,
      data: new Uint8Array(data),
    }),
    callAgain: () => fill(ids, OTHER_SALT),
  });
  const input = fillText(asked);
  if (sideEffect) return { ...sideEffectOf('fill', sideEffect, input), call: 'fill' };
  const saw = shapeText(result);
  const isOwnShape = saw !== shapeText(named('shape', () => shape(count)));
  // If `fill` chooses another shape for a new copy of the list, it has kept a shape from the earlier call.
  const isKept = asked.isShared && saw !== shapeText(fill([...ids], OTHER_SALT));
  const unfit =
    isOwnShape && (asked.isRated || isKept ? wrongShape(result, count) : refusalOf(result));
  const finding = unfit ? { ...unfit, saw } : wrongData(result, ids);
  return finding && { ...finding, ...(earlier && remembers('fill')), input, call: 'fill' };
};

/** Looks up many ids in a correct filter, up to the first wrong answer. */
const observeHas = (
  parts: Parts,
  { salt, count }: Ids,
  ids: readonly string[],
  others: readonly string[],
): Finding | undefined => {
  const { has } = functionsOf(parts);
  const filter = filterOf(ids, referenceShape(count), salt);
  const given = { ...filter, data: filter.data.slice() };
  for (const [index, id] of [...ids, ...others].entries()) {
    const zero =
      index < ids.length ? undefined : places(filter, id).find((at) => !isSet(filter, at));
    const call = `has(${short(id)})`;
    if (named(call, () => has(given, id)) === (zero === undefined)) continue;
    const after = index === 0 ? '' : `, after ${counted(index, 'lookup')} of other ids in it`;
    const input = `the id ${short(id)} and a peer's filter of ${shapeText(filter)}${after}`;
    return { ...wrongLookup(places(filter, id), zero), input, call };
  }
  return undefined;
};

type Seen = Watched<boolean> | { readonly finding?: Finding | undefined };

export const fillingCheck: Check = check<Ids | Lookups, Seen>({
  id: '08.3',
  law: 'A filter has no false negatives, and few false positives',
  points: 14,
  place: { file: 'filter.ts', symbol: 'fill' },
  after: ['08.2'],
  uses: [SHAPE],
  // `fill` and `shape` can share a helper that throws for an empty filter.
  causes: ({ input, thrownAt }) =>
    thrownAt && 'count' in input && input.count === 0
      ? [{ check: '08.2', isSame: (theirs) => theirs.thrownAt === thrownAt }]
      : [],
  inputs: ({ random }): readonly (Ids | Lookups)[] => [
    ...[1, 0, 10, 100, 1_000, random.integer(500), random.integer(2_000), FILLED_MAX].map(
      (count) => {
        return { salt: drawSalt(random), count };
      },
    ),
    ...[2, 8, 9, 257].map((count) => ({ salt: saltOf(`${count} ids`), count })),
    { salt: saltOf('salt'), count: 7, earlier: 'salt' },
    ...lookups(),
  ],
  probes: [
    sharedMemory<Ids>('fill', () => [
      { salt: saltOf('shared'), count: 10 },
      ...(['salt', 'id', 'length', 'first', 'empty'] as const).map((earlier) => ({
        salt: saltOf(earlier),
        count: 100,
        earlier,
      })),
    ]),
    sharedMemory('has', () => lookups([[{}], [{ ones: 0 }]])),
    {
      name: 'own-shape',
      inputs: () =>
        [10, 100, 1_000].map((count) => ({ salt: saltOf(`${count} ids`), count, isRated: true })),
      text: ({ count }: Ids) => `fill has needless false positives for ${idsText(count)}`,
    },
    {
      name: 'view',
      inputs: () => lookups(VIEWS),
      text: () => 'has fails if data is a view into a larger buffer',
    },
    {
      name: 'similar-ids',
      inputs: () => [{ salt: saltOf('alike'), count: 2, areAlike: true }, ...lookups(SIMILAR_IDS)],
      text: (asked) =>
        `${'lookup' in asked ? 'has' : 'fill'} confuses ids with the same first 16 digits`,
    },
  ],
  observe(parts, asked: Ids | Lookups): Seen {
    if ('lookup' in asked) return observeLookups(parts, asked);
    const random = createRandom(asked.salt);
    // Each function gets ids of its own, so that neither finds them in a cache of the other.
    const draw = (count: number) => {
      const others = countedIds(random, OTHERS);
      const ids = countedIds(random, count);
      return [asked.areAlike ? ids.map(alike) : ids, others] as const;
    };
    return {
      finding:
        observeFill(parts, asked, ...draw(asked.count)) ??
        observeHas(parts, asked, ...draw(Math.min(asked.count, LOOKED_UP_MAX))),
    };
  },
  judge(asked, seen): Finding | undefined {
    if ('result' in seen) return judgeLookups(asked as Lookups, seen);
    return seen.finding;
  },
  smaller(asked) {
    if ('lookup' in asked || asked.earlier) return [];
    return [1, 2, 3, 5, 10, 100]
      .filter((count) => count < asked.count)
      .map((count) => ({ ...asked, count }));
  },
  inputText: (asked) => ('lookup' in asked ? lookupsText(asked) : fillText(asked)),
  proves: () =>
    `filters of 0 to ${idsText(FILLED_MAX)}, bit by bit, and lookups in filters of peers`,
});
