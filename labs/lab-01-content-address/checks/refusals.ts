/** 01.5: values that a reader would not get back. */
import { check, type Check, type Finding } from '#checkpoint';
import { contentOf, given, type Given } from '../parts.ts';
import { shownGiven } from './texts.ts';

/** As code, because a terminal cannot show them. */
const HALF_EMOJI = '"\\u{1f600}".slice(0, 1)';
const OTHER_HALF = '"a" + "\\u{1f600}".slice(1) + "b"';

const EMPTY = 'JSON makes {} of it: what it holds is lost';
const HALF = 'half an emoji has no bytes in UTF-8: readers put another character in its place';

/** Values by the code that makes them, and why they have no text. */
const ODD = {
  undefined: [() => undefined, 'JSON has no undefined: it is left out, or becomes null'],
  NaN: [() => Number.NaN, 'JSON has no NaN: it becomes null'],
  Infinity: [() => Number.POSITIVE_INFINITY, 'JSON has no Infinity: it becomes null'],
  'new Map([["hours", 5]])': [() => new Map([['hours', 5]]), EMPTY],
  'new Date(0)': [() => new Date(0), 'JSON makes a string of a Date, and the reader gets a string'],
  'new Set([5])': [() => new Set([5]), EMPTY],
  'new Uint8Array([5])': [
    () => new Uint8Array([5]),
    'JSON makes {"0":5} of these bytes, and the reader gets an object',
  ],
  '/roof/': [() => /roof/, EMPTY],
  'new Error("roof")': [() => new Error('roof'), EMPTY],
  '-Infinity': [() => Number.NEGATIVE_INFINITY, 'JSON has no Infinity: it becomes null'],
  '2 ** 53': [
    () => 2 ** 53,
    '2 ** 53 + 1 is rounded to the same number: nobody knows which of the two was meant',
  ],
  '-(2 ** 60)': [
    () => -(2 ** 60),
    'from 2 ** 53 on, many integers are rounded to one: nobody knows which was meant',
  ],
  [HALF_EMOJI]: [() => '\u{1f600}'.slice(0, 1), HALF],
  [OTHER_HALF]: [() => `a${'\u{1f600}'.slice(1)}b`, HALF],
  '5n': [() => 5n, 'JSON has no bigint'],
  '() => 5': [() => () => 5, 'JSON leaves functions out, or makes null of them'],
} as const satisfies { readonly [code: string]: readonly [() => unknown, string] };

type Odd = keyof typeof ODD;

/** Where such a value is, in code and as a value. */
const NESTINGS = {
  alone: [(code: string) => code, (value: unknown): unknown => value],
  member: [(code: string) => `{ note: ${code} }`, (value: unknown): unknown => ({ note: value })],
  item: [(code: string) => `[5, ${code}]`, (value: unknown): unknown => [5, value]],
  deep: [
    (code: string) => `{ body: { lines: [{ note: ${code} }] } }`,
    (value: unknown): unknown => ({ body: { lines: [{ note: value }] } }),
  ],
  key: [
    (code: string) => `{ [${code}]: 5 }`,
    (value: unknown): unknown => ({ [String(value)]: 5 }),
  ],
} as const;

type Nesting = keyof typeof NESTINGS;

/** Values that are tried together, so that a failure shows how many are alike. */
interface Input {
  readonly odds: readonly Odd[];
  readonly place: Nesting;
}

const codeOf = (odd: Odd, place: Nesting): string => NESTINGS[place][0](odd);
const valueOf = (odd: Odd, place: Nesting): unknown => NESTINGS[place][1](ODD[odd][0]());

const ALL = Object.keys(ODD) as Odd[];

export const refusalCheck: Check = check({
  id: '01.5',
  law: 'A value that parsing would not restore has no canonical form',
  points: 12,
  place: { file: 'content.ts', symbol: 'canonical' },
  inputs: (): readonly Input[] => [
    { odds: ALL, place: 'member' },
    { odds: ALL, place: 'item' },
    { odds: ALL, place: 'alone' },
    { odds: ALL, place: 'deep' },
    { odds: [HALF_EMOJI], place: 'key' },
  ],
  observe(parts, { odds, place }): readonly Given[] {
    const { canonical } = contentOf(parts);
    return odds.map((odd) => {
      try {
        return given(canonical(valueOf(odd, place)));
      } catch (error) {
        // JSON.stringify throws for a bigint; what else is thrown has a line of its own to show.
        if (!(error instanceof TypeError)) throw error;
        return { kind: `throws ${error.message}` };
      }
    });
  },
  judge({ odds, place }, texts): Finding | undefined {
    const wrong = odds.filter((_, index) => texts[index]!.kind !== 'undefined');
    const [first, ...others] = wrong;
    if (first === undefined) return undefined;
    return {
      diagnosis: 'text-for-what-is-lost',
      headline: 'canonical does not refuse a value that nobody would get back',
      input: codeOf(first, place),
      saw: shownGiven(texts[odds.indexOf(first)]!),
      expected: 'undefined: no text',
      because: ODD[first][1],
      ...(others.length > 0 && { trace: [{ text: `not refused either: ${others.join(', ')}` }] }),
    };
  },
  inputText: ({ odds, place }) => odds.map((odd) => codeOf(odd, place)).join(', '),
  proves: (tried) => `${ALL.length} values that JSON cannot hold, in ${tried} places`,
});
