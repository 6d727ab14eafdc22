/**
 * Check 08.4 of lab 08 (pull protocol): `fill` must use the salt that it gets, so that a false positive of one Bloom
 * filter does not repeat in every later filter.
 */
import { check, type Check, type Finding } from '#checkpoint';
import type { Filter } from '#given/lab-08-pull-protocol';
import { named } from '#labs/harness/checks/calling.ts';
import { createRandom } from '#reference/sim/random.ts';
import { functionsOf } from '../parts.ts';
import { has } from '../reference/filter.ts';
import { countedIds, drawSalt, idsText, short } from './ids.ts';
import { SHAPE } from './shapes.ts';

interface Ids {
  readonly seed: string;
  readonly count: number;
}

/** A number of ids for which even the largest filter has false positives. */
const MANY = 8_000;
const CANDIDATES = 1_000;
const TOO_MANY = 700;
/** The most false positives of the first filter that are looked up in the later filters. */
const FOLLOWED_MAX = 10;
const SALTS = 30;
/** A salt with every kind of character that a salt can have. */
const FIRST_SALT = '-Az09_bY-_w';

interface Seen {
  /** The salts of each call: the one that `fill` got, and the one in its filter. */
  readonly salts: readonly (readonly [given: string, used: string])[];
  readonly followed: number;
  /** The number of followed ids that were false positives of all filters so far, after each call. */
  readonly hidden: readonly number[];
  /** An id that is a false positive of every filter. */
  readonly always?: string;
}

const inputText = ({ count }: Ids): string =>
  `filters of the same ${idsText(count)}, each with its own salt`;

const saltText = (salt: string): string => JSON.stringify(salt.slice(0, 40));

export const saltCheck: Check = check({
  id: '08.4',
  law: 'A new salt gives other false positives',
  points: 8,
  place: { file: 'filter.ts', symbol: 'fill' },
  after: ['08.3'],
  uses: [SHAPE],
  inputs: ({ random }): readonly Ids[] =>
    [MANY, 10, 0].map((count) => ({ seed: drawSalt(random), count })),
  observe(parts, { seed, count }: Ids): Seen {
    const { fill } = functionsOf(parts);
    const random = createRandom(seed);
    const ids = countedIds(random, count);
    const salts: [string, string][] = [];
    const fillWith = (salt: string): Filter => {
      const filter = named(`fill ${salts.length + 1}`, () => fill([...ids], salt));
      salts.push([salt, filter.salt]);
      return filter;
    };
    const first = fillWith(FIRST_SALT);
    if (count === 0) return { salts, followed: 0, hidden: [0] };
    const all = countedIds(random, count === MANY ? CANDIDATES : 0).filter((id) => has(first, id));
    // A filter with so many false positives is too small, and no salt can help. Check 08.8 tests for that.
    const followed = all.length > TOO_MANY ? [] : all.slice(0, FOLLOWED_MAX);
    let left = followed;
    const hidden = [left.length];
    do {
      const filter = fillWith(drawSalt(random));
      left = left.filter((id) => has(filter, id));
      hidden.push(left.length);
    } while (salts.length < SALTS && left.length > 0);
    return {
      salts,
      followed: followed.length,
      hidden,
      ...(left[0] !== undefined && { always: left[0] }),
    };
  },
  judge(ids, { salts, always }): Finding | undefined {
    const wrong = salts.findIndex(([given, used]) => given !== used);
    if (wrong < 0) return undefined;
    const [given, used] = salts[wrong]!;
    const common = {
      input: inputText(ids),
      saw: `filter ${wrong + 1} has the salt ${saltText(used)}`,
      expected: `the salt that fill got: "${given}"`,
      call: `fill ${wrong + 1}`,
    };
    if (always === undefined) {
      return {
        ...common,
        diagnosis: 'another-salt',
        headline: 'The filter does not have the salt that was passed to fill',
        because:
          'the node draws a random salt for each filter, so that false positives do not repeat',
      };
    }
    return {
      ...common,
      diagnosis: 'salt-changes-nothing',
      headline: `The same id is a false positive in ${SALTS} of ${SALTS} filters`,
      because: `with the same salt, the id ${short(always)} keeps its positions, so you would never get this entry`,
    };
  },
  // 08.3 asks for an empty filter too. If that call throws, it costs points in 08.3, or in 08.2 if `shape` is the
  // cause.
  causes: ({ input, finding }) =>
    input.count === 0 && !finding ? [{ check: '08.3' }, { check: '08.2' }] : [],
  inputText,
  describe(_, { salts, followed, hidden }) {
    if (followed === 0) return [];
    return [
      `you lack ${followed} entries that are false positives of filter 1`,
      ...salts.map(
        ([, used], index) =>
          `after filter ${index + 1}, with the salt ${saltText(used)}: ${hidden[index]} still missing`,
      ),
    ].map((text) => ({ text }));
  },
  proves: (_, [seen]) =>
    `${seen!.followed} false positives of one filter; none of them lasted with other salts`,
});
