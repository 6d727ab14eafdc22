/**
 * Provides JSON values for the checks of lab 01 (content addressing): edge cases, random values, and smaller versions
 * of a failing value.
 */
import type { Json } from '#contracts/identifiers.ts';
import {
  AWKWARD_STRINGS,
  BEYOND,
  EMPTY_VALUES,
  WALL_CLOCK_MS,
} from '#labs/harness/checks/awkward.ts';
import type { Random } from '#reference/sim/random.ts';

const KEYS = ['account', 'body', 'from', 'hours', 'kind', 'lines', 'memo', 'note', 'to', 'Zone'];
const PLAIN: readonly Json[] = ['ann', 'ben', 'roof repair', 5, 500];
const LEAVES: readonly Json[] = [...PLAIN, '', 0.25, -1, true, false, null];

/** Strings that code takes for something else: for a failure, for a lone surrogate, for a number, or for syntax. */
const LOOKALIKES = [
  'undefined',
  'NaN',
  '\uFFFD',
  '\uD7FF\uE000',
  '\u{10000}\u{10FFFF}',
  '\\ud800',
  '9007199254740993',
  '{[',
  ']}',
  'a, b: c',
  '$&',
  '\b\f\r\u001F',
];

/** Every character of ASCII, and other white space and line breaks. */
export const CHARACTERS: readonly string[] = [
  ...[...Array(128).keys()].map((code) => String.fromCharCode(code)),
  ...'\u0085 \u00A0 \u2028 \u2029 \uFEFF \uFFFF'.split(' '),
];

/** The depth of the deepest test object. Its leaves add one level, which makes the 32 that the node allows. */
const DEPTH = 31;

const nested = (depth: number): Json =>
  depth === 1 ? { to: 'ben', hours: 5 } : { body: nested(depth - 1) };

/** Values that have a canonical form, although ordinary code refuses or changes them. */
export const AWKWARD_VALUES: readonly Json[] = [
  ...EMPTY_VALUES,
  [...EMPTY_VALUES, true],
  Object.fromEntries(EMPTY_VALUES.map((value, index) => [KEYS[index]!, value])),
  [...AWKWARD_STRINGS, ...LOOKALIKES],
  Object.fromEntries([...AWKWARD_STRINGS, ...LOOKALIKES].map((key) => [key, key])),
  ['a\\', 'a b', 'a"', 'a b'],
  [
    BEYOND.bits31,
    BEYOND.bits32,
    WALL_CLOCK_MS,
    1e15,
    -Number.MAX_SAFE_INTEGER,
    1e-7,
    2 ** 52 - 0.5,
  ],
  Array.from({ length: BEYOND.bits8 }, (_, index) => index),
  { id: 'a1', signature: 's1' },
  { length: 0 },
  { 0: 'a', 1: 'b' },
  { Hours: 5, hours: 5, 'e\u0301': 5, '\u00E9': 5 },
  [[{ to: 'ben', hours: 5 }], { to: 'ben', hours: 5 }, { to: 'ben', hours: 500 }],
  ['to', 'to', { to: ['to', 'to'] }, { to: { to: 'to' } }],
  nested(DEPTH),
  Object.fromEntries(CHARACTERS.map((sign) => [sign, sign]).toReversed()),
  true,
  [[], {}, [[]], [{}], { to: [] }, [null], ['']],
  // A cache with an incomplete key confuses the items of these lists.
  [5, '5', [5], '[5]', true, 'true', null, 'null', {}, '{}'],
  ['', ',', '|', '\0'].flatMap((sign) => [
    { [`a${sign}b`]: 1, c: 2 },
    { a: 1, [`b${sign}c`]: 2 },
  ]),
  ['b', 'a'].map((last) => ({ [`${'a'.repeat(70)}${last}`]: 1, [`${'a'.repeat(70)}ab`]: 2 })),
  { '-1': 1, '01': 2, 1: 3, 1.5: 4, 4_294_967_295: 5, 20: 6 },
  [-1e-7, 1.5e-10, 1e-6, -0.5, 100, -(2 ** 31) - 1],
];

/** Edge cases that are too large to be tried by every check. */
export const LARGE_VALUES: readonly Json[] = [
  Object.fromEntries([...Array(1_025).keys()].map((index) => [`a${2_000 - index}`, index])),
  [...Array(1_025).keys()],
  // A depth counter must also go down after an empty list or object.
  ...[[], {}].map((empty) => Array<Json>(1_100).fill(empty)),
  // Code that splits this string into blocks is likely to cut an emoji in two.
  'a\u{1F426}'.repeat(22_000),
];

export const drawPlain = (random: Random): Json => random.pick(PLAIN);

export const drawFlat = (random: Random): { readonly [key: string]: Json } =>
  Object.fromEntries(
    random
      .shuffle(KEYS)
      .slice(0, 2 + random.integer(3))
      .map((key) => [key, drawPlain(random)]),
  );

/** Draws a value whose arrays and objects are nested up to `depth` levels. */
export const drawValue = (random: Random, depth: number, leaves = PLAIN): Json => {
  if (depth === 0 || random.next() < 0.2) return random.pick(leaves);
  const parts = Array.from({ length: 1 + random.integer(3) }, () =>
    drawValue(random, depth - 1, leaves),
  );
  if (random.next() < 0.3) return parts;
  const keys = random.shuffle(KEYS);
  return Object.fromEntries(parts.map((part, index) => [keys[index]!, part]));
};

const SIGNS = ['a', 'B', 'b', '1', '9', '10', '_', '-', '!', '"', '\u00e9', '\u{1f600}', '\uff21'];

/** An object whose keys are hard to put in order. */
export const drawKeys = (random: Random): Json => {
  const key = () => random.pick(SIGNS) + random.pick(['', ...SIGNS]);
  return Object.fromEntries(Array.from({ length: 4 }, () => [key(), 1]));
};

/** A record with the fields that records of the node have. */
export const drawRecord = (random: Random): Json => {
  const owner = () =>
    random.next() < 0.5 ? {} : { id: random.pick(['b7', 'b8']), signature: 's7' };
  return {
    author: random.pick(['ann', 'ben']),
    body: { ...owner(), note: drawValue(random, 2, LEAVES), tags: drawKeys(random) },
    ...(random.next() < 0.8 && { id: 'a1', signature: 's1' }),
    network: 'corner',
    parents: random.pick([[], ['b7']]),
    previous: random.pick([null, 'a0']),
    sequence: 1 + random.integer(9),
    topic: 'ledger:hours',
  };
};

type Members = { readonly [key: string]: Json };

/** An object or a list without some of its parts. */
const without = (value: Members, ...left: readonly string[]): Json => {
  const rest = Object.entries(value).filter(([key]) => !left.includes(key));
  return Array.isArray(value) ? rest.map(([, part]) => part) : Object.fromEntries(rest);
};

const isLeaf = (value: Json): boolean => typeof value !== 'object' || value === null;

/** The two halves of a list that is too long to be shortened item by item. */
export const halvesOf = <Item>(items: readonly Item[]): readonly (readonly Item[])[] =>
  items.length > 10 ? [items.slice(0, items.length / 2), items.slice(items.length / 2)] : [];

/**
 * Returns shorter strings: first with one letter for each word, then with one character removed. A very long string is
 * halved, and one of at most three characters is not shortened.
 */
export const shorterStrings = (text: string): readonly string[] => {
  const characters = Array.from(text);
  if (characters.length <= 3) return [];
  if (characters.length > 100) return halvesOf(characters).map((half) => half.join(''));
  let words = 0;
  const abridged = text.replaceAll(/[a-z]{2,}/gi, () => 'abc'[words++ % 3]!);
  return [abridged, ...characters.map((_, index) => characters.toSpliced(index, 1).join(''))];
};

/** Smaller values: each part alone, then the value without it. */
export const smallerThan = (typed: string): readonly string[] => {
  const parsed = JSON.parse(typed) as Json;
  if (typeof parsed === 'string') return shorterStrings(parsed).map((text) => JSON.stringify(text));
  if (isLeaf(parsed)) return [];
  const value = parsed as Members;
  const keys = Object.keys(value);
  const few = keys.length > 300 ? [] : keys;
  const parts = [
    ...halvesOf(keys).map((half) => without(value, ...half)),
    ...few.map((key) => value[key]!),
    ...few.map((key) => without(value, key)),
  ];
  return parts.map((part) => JSON.stringify(part));
};

/** Two values as somebody typed them. */
export type Pair = readonly [string, string];

/** Smaller pairs: the same part of both alone, then both without it. */
export const smallerPairs = ([left, right]: Pair): readonly Pair[] => {
  const [first, second] = [JSON.parse(left) as Members, JSON.parse(right) as Members];
  if (isLeaf(first) || isLeaf(second)) return [];
  const keys = Object.keys(first).filter((key) => Object.hasOwn(second, key));
  const pairs = [
    ...keys.map((key) => [first[key]!, second[key]!]),
    ...keys.map((key) => [without(first, key), without(second, key)]),
  ];
  return pairs.map(([one, other]) => [JSON.stringify(one), JSON.stringify(other)]);
};
