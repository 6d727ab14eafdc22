/**
 * Values that have no canonical form, for the checks of lab 01 (content addressing). They cannot be sent to the
 * learner's process as JSON, so an input identifies each value by the source code that makes it.
 */

/** A lone surrogate. It is written as source code, because a terminal cannot show it. */
export const HALF_EMOJI = '"\\u{1f600}".slice(0, 1)';
const OTHER_HALF = '"a" + "\\u{1f600}".slice(1) + "b"';

const EMPTY = 'JSON.stringify turns it into {}, so its content is lost';
const ROUNDED =
  'safe integers end at 2 ** 53 - 1, in both directions: beyond that, several are rounded to one number';
const HALF = 'a lone surrogate has no encoding in UTF-8: parsers refuse it or replace it';
const HALVES = 'each key and each string stands alone, so both surrogates are lone ones';

/** Maps the source code of each value to a function that makes it, and to the reason why it has no canonical form. */
const ODD = {
  undefined: [() => undefined, 'JSON has no undefined: it is left out, or becomes null'],
  NaN: [() => Number.NaN, 'JSON has no NaN: it becomes null'],
  Infinity: [() => Number.POSITIVE_INFINITY, 'JSON has no Infinity: it becomes null'],
  'new Map([["hours", 5]])': [() => new Map([['hours', 5]]), EMPTY],
  'new Date(0)': [() => new Date(0), 'JSON makes a string of a Date, and a parser gets a string'],
  'new Set([5])': [() => new Set([5]), EMPTY],
  'new Uint8Array([5])': [
    () => new Uint8Array([5]),
    'JSON makes {"0":5} of these bytes, and a parser gets an object',
  ],
  '/roof/': [() => /roof/, EMPTY],
  'new Error("roof")': [() => new Error('roof'), EMPTY],
  '-Infinity': [() => Number.NEGATIVE_INFINITY, 'JSON has no Infinity: it becomes null'],
  '2 ** 53': [
    () => 2 ** 53,
    'the largest safe integer is 2 ** 53 - 1, since 2 ** 53 + 1 is rounded to 2 ** 53 too',
  ],
  '-(2 ** 60)': [() => -(2 ** 60), ROUNDED],
  [HALF_EMOJI]: [() => '\u{1f600}'.slice(0, 1), HALF],
  [OTHER_HALF]: [() => `a${'\u{1f600}'.slice(1)}b`, HALF],
  '5n': [() => 5n, 'JSON has no bigint'],
  '() => 5': [() => () => 5, 'JSON leaves functions out, or makes null of them'],
  '-(2 ** 53)': [() => -(2 ** 53), ROUNDED],
  '1e20': [() => 1e20, ROUNDED],
  'Symbol()': [() => Symbol(), 'JSON leaves symbols out, or makes null of them'],
  'new Number(5)': [() => Object(5), 'JSON makes 5 of this object, and a parser gets a number'],
  '{ toJSON: () => 5 }': [
    () => ({ toJSON: () => 5 }),
    'JSON makes 5 of this object, and a parser gets a number',
  ],
  '"\\ud800a"': [() => '\uD800a', HALF],
  '"\\udfff"': [() => '\uDFFF', HALF],
  '"\\udc00\\udbff"': [() => '\uDC00\uDBFF', HALF],
  '"\\u{1f600}\\ude00"': [() => '\u{1F600}\uDE00', HALF],
  '"a".repeat(70_000) + "\\ud800"': [() => `${'a'.repeat(70_000)}\uD800`, HALF],
  'new String("a")': [
    () => Object('a'),
    'JSON makes "a" of this object, and a parser gets a string',
  ],
  'new ArrayBuffer(1)': [() => new ArrayBuffer(1), EMPTY],
  'Promise.resolve(5)': [() => Promise.resolve(5), EMPTY],
  '{ "\\ud83d": 1, "\\ude00": 2 }': [() => ({ '\uD83D': 1, '\uDE00': 2 }), HALVES],
  '{ "\\ud83d": "\\ude00" }': [() => ({ '\uD83D': '\uDE00' }), HALVES],
  '["\\ud83d", "\\ude00"]': [() => ['\uD83D', '\uDE00'], HALVES],
} as const satisfies { readonly [code: string]: readonly [() => unknown, string] };

export type Odd = keyof typeof ODD;

/** The ways to nest such a value in another one. Each has a function for the source code, and one for the value. */
const NESTINGS = {
  alone: [(code: string) => code, (value: unknown): unknown => value],
  member: [(code: string) => `{ note: ${code} }`, (value: unknown): unknown => ({ note: value })],
  item: [(code: string) => `[5, ${code}]`, (value: unknown): unknown => [5, value]],
  deep: [
    (code: string) => `{ body: { lines: [{ note: ${code} }] } }`,
    (value: unknown): unknown => ({ body: { lines: [{ note: value }] } }),
  ],
  first: [(code: string) => `[[${code}], 5]`, (value: unknown): unknown => [[value], 5]],
  between: [
    (code: string) => `{ a: 5, note: ${code}, to: 5 }`,
    (value: unknown): unknown => ({ a: 5, note: value, to: 5 }),
  ],
  far: [
    (code: string) => `[...Array(1_024).fill(5), ${code}]`,
    (value: unknown): unknown => [...Array<number>(1_024).fill(5), value],
  ],
  deepest: [
    (code: string) => `${code} inside 30 lists, as in [[[${code}]]]`,
    (value: unknown): unknown => Array.from({ length: 30 }).reduce((inner) => [inner], value),
  ],
  innerId: [
    (code: string) => `{ body: { id: ${code} } }`,
    (value: unknown): unknown => ({ body: { id: value } }),
  ],
  emptyKey: [(code: string) => `{ "": ${code} }`, (value: unknown): unknown => ({ '': value })],
  innerKey: [
    (code: string) => `[{ a: 5, [${code}]: [] }]`,
    (value: unknown): unknown => [{ a: 5, [String(value)]: [] }],
  ],
  key: [
    (code: string) => `{ [${code}]: 5 }`,
    (value: unknown): unknown => ({ [String(value)]: 5 }),
  ],
} as const;

export type Nesting = keyof typeof NESTINGS;

export const codeOf = (odd: Odd, nesting: Nesting): string => NESTINGS[nesting][0](odd);
export const valueOf = (odd: Odd, nesting: Nesting): unknown => NESTINGS[nesting][1](ODD[odd][0]());
export const reasonOf = (odd: Odd): string => ODD[odd][1];

const ALL = Object.keys(ODD) as readonly Odd[];

/** Two lone surrogates that would be a pair if they were joined. They are tried after the single ones. */
export const SPLIT_PAIRS = ALL.filter((odd) => reasonOf(odd) === HALVES);

/** No parser gives these values, and the node builds its messages without them. */
export const EXOTIC: readonly Odd[] = [
  'new Map([["hours", 5]])',
  'new Date(0)',
  'new Set([5])',
  'new Uint8Array([5])',
  '5n',
  '/roof/',
  'new Error("roof")',
  '() => 5',
  'Symbol()',
  'new Number(5)',
  'new String("a")',
  '{ toJSON: () => 5 }',
  'new ArrayBuffer(1)',
  'Promise.resolve(5)',
];

export const ODDS = ALL.filter((odd) => !SPLIT_PAIRS.includes(odd) && !EXOTIC.includes(odd));
export const LONE_SURROGATES = ODDS.filter((odd) => reasonOf(odd) === HALF);
