/** 08.3 and 08.4: the ids in a filter, and those that only seem to be in it. */
import { check, type Check, type Finding } from '#checkpoint';
import { places } from '#given/lab-08-pull-protocol';
import { has, shape } from '../reference/filter.ts';
import { createRandom } from '#reference/sim/random.ts';
import { functionsOf } from '../parts.ts';
import { drawIds, drawSalt, filterOf, short, thousands } from './ids.ts';

interface Ids {
  readonly seed: string;
  readonly count: number;
}

const idsText = ({ count }: Ids): string =>
  `a filter of ${thousands(count)} ${count === 1 ? 'id' : 'ids'}`;

/** So many ids that even the largest filter hides some others. */
const MANY = 8_000;
/** Ids that are not in the filter. */
const OTHERS = 200;

interface Seen {
  /** Of the learner's filter: its size, ids with a place that is 0, and bits that are 1 for nothing. */
  readonly bytes: number;
  readonly bits: number;
  readonly lost: number;
  readonly setForNothing: number;
  /** Of `has`, with a right filter: the first id about which it is wrong. */
  readonly denies?: string;
  readonly believes?: string;
}

const bitsIn = (bytes: Uint8Array): number => {
  let count = 0;
  for (const byte of bytes) for (let rest = byte; rest > 0; rest >>= 1) count += rest & 1;
  return count;
};

const judgeFill = ({ bytes, bits, lost, setForNothing }: Seen, count: number) => {
  if (bytes !== bits / 8) {
    return {
      diagnosis: 'other-length',
      headline: `The data of the filter has ${bytes} bytes for ${bits} bits`,
      saw: `${bytes} bytes`,
      expected: `${bits / 8} bytes`,
      because: 'a byte has 8 bits, and peers refuse a filter of another length',
    };
  }
  if (lost > 0) {
    return {
      diagnosis: 'place-not-set',
      headline: 'A peer finds that ids are missing which you have put in',
      saw: `ids with a 0 at one of their places: ${thousands(lost)} of ${thousands(count)}`,
      expected: 'a 1 at each place of each id',
      // A filter of one id was right before.
      because:
        count > 1
          ? 'the peer looks for each id; if ids share a place, its bit is 1, however many they are'
          : 'the peer looks at all places of an id; bit 9 is the second lowest bit of byte 1',
    };
  }
  return {
    diagnosis: 'place-set-for-nothing',
    headline: 'The filter has a 1 at places that belong to none of your ids',
    saw: `${setForNothing} bits are 1 without a reason`,
    expected: 'a 0 at each place that no id has',
    because: 'the peer takes an id for one that you have if all its places are 1',
  };
};

const judgeHas = ({ denies, believes }: Seen) =>
  denies === undefined
    ? {
        diagnosis: 'believes-too-much',
        headline: 'has says that an id is in the filter, although one of its places is 0',
        saw: `true for the id ${short(believes!)}`,
        expected: 'false',
        because: 'each id that was put in has a 1 at all its places',
      }
    : {
        diagnosis: 'denies-an-id',
        headline: 'has denies an id that was put in',
        saw: `false for the id ${short(denies)}`,
        expected: 'true',
        because: 'all places of this id are 1 in the filter',
      };

const fillingCheck: Check = check({
  id: '08.3',
  law: 'A filter has no false negatives, and few false positives',
  points: 14,
  place: { file: 'filter.ts', symbol: 'fill' },
  after: ['08.2'],
  inputs: ({ random }): readonly Ids[] =>
    [1, 0, 10, 100, 1_000, random.integer(500), random.integer(2_000), MANY].map((count) => {
      return { seed: drawSalt(random), count };
    }),
  observe(parts, { seed, count }: Ids): Seen {
    const { fill, has: isIn } = functionsOf(parts);
    const random = createRandom(seed);
    const [ids, others, salt] = [drawIds(random, count), drawIds(random, OTHERS), drawSalt(random)];
    const filter = fill([...ids], salt);
    const expected = filterOf(ids, filter, filter.salt).data;
    const data = filter.data;
    const isZero = (place: number) => ((data[place >> 3] ?? 0) & (1 << (place & 7))) === 0;
    const given = filterOf(ids, shape(count), salt);
    const denies = ids.find((id) => !isIn(given, id));
    const believes = others.find((id) => isIn(given, id) && !has(given, id));
    return {
      bytes: data.length,
      bits: filter.bits,
      lost: ids.filter((id) => places(filter, id).some(isZero)).length,
      setForNothing: bitsIn(data.map((byte, index) => byte & ~(expected[index] ?? 0))),
      ...(denies !== undefined && { denies }),
      ...(believes !== undefined && { believes }),
    };
  },
  judge(ids, seen): Finding | undefined {
    const { bytes, bits, lost, setForNothing, denies, believes } = seen;
    const input = idsText(ids);
    if (bytes !== bits / 8 || lost + setForNothing > 0) {
      return { ...judgeFill(seen, ids.count), input };
    }
    if (denies === undefined && believes === undefined) return undefined;
    return { ...judgeHas(seen), input, place: { file: 'filter.ts', symbol: 'has' } };
  },
  inputText: idsText,
  proves: (count) => `${count} filters, bit by bit`,
});

const CANDIDATES = 1_000;
const TOO_MANY = 700;
/** Ids that the first filter hides and that are looked up in the next ones. */
const HIDDEN_MAX = 10;
const SALTS = 30;

interface Hidden {
  /** The one that was given to `fill`, and the one in its filter. */
  readonly salts: readonly [given: string, used: string];
  readonly hidden: number;
  /** An id that each filter hides. */
  readonly always?: string;
}

const saltCheck: Check = check({
  id: '08.4',
  law: 'A new salt gives other false positives',
  points: 8,
  place: { file: 'filter.ts', symbol: 'fill' },
  after: ['08.3'],
  inputs: ({ random }): readonly Ids[] => [{ seed: drawSalt(random), count: MANY }],
  observe(parts, { seed, count }: Ids): Hidden {
    const { fill } = functionsOf(parts);
    const random = createRandom(seed);
    const [ids, others] = [drawIds(random, count), drawIds(random, CANDIDATES)];
    const salt = drawSalt(random);
    const first = fill([...ids], salt);
    const all = others.filter((id) => has(first, id));
    // Such a filter is too small, and no salt can help: that is the subject of 08.8.
    const hidden = all.length > TOO_MANY ? [] : all.slice(0, HIDDEN_MAX);
    let left = hidden;
    for (let tried = 1; tried < SALTS && left.length > 0; tried++) {
      const filter = fill([...ids], drawSalt(random));
      left = left.filter((id) => has(filter, id));
    }
    return {
      salts: [salt, first.salt],
      hidden: hidden.length,
      ...(left[0] !== undefined && { always: left[0] }),
    };
  },
  judge(ids, { salts: [given, used], always }): Finding | undefined {
    if (always === undefined && used === given) return undefined;
    if (always === undefined) {
      return {
        diagnosis: 'another-salt',
        headline: 'The filter has another salt than the one that fill gets',
        input: `${idsText(ids)}, with the salt ${given}`,
        saw: `the salt ${used.slice(0, 40) || 'without letters'}`,
        expected: `the salt ${given}`,
        because: 'a shorter salt comes again soon, and then the same entries are hidden again',
      };
    }
    return {
      diagnosis: 'salt-changes-nothing',
      headline: `An entry that you lack is hidden by ${SALTS} of ${SALTS} filters`,
      input: `${SALTS} filters of the same ${thousands(ids.count)} ids, each with its own salt`,
      saw: `each of them seems to have the id ${short(always)}`,
      expected: 'another salt shows that this id is missing',
      because: 'a peer never sends what your filter seems to have, so you would never get it',
    };
  },
  inputText: idsText,
  proves: (_, [seen]) =>
    `${seen!.hidden} ids that a filter hid; filters with other salts showed all of them`,
});

export const fillingChecks: readonly Check[] = [fillingCheck, saltCheck];
