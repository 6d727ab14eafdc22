/**
 * Generates families of inputs for `read` in check 01.7 (content addressing). They cover cases that nobody would write
 * by hand, such as all short strings over a few symbols, and all variants of a longer text with one typo.
 */
import { BEYOND } from '#labs/harness/checks/awkward.ts';
import { CHARACTERS } from './values.ts';

/** Every string of 1 to `count` of these signs, the shortest first. */
const sequencesOf = (signs: readonly string[], count: number): readonly string[] =>
  count === 0
    ? []
    : [
        ...signs,
        ...sequencesOf(signs, count - 1).flatMap((start) => signs.map((sign) => start + sign)),
      ];

/** The text without one of its characters, or with one of these signs before, between or behind them. */
const typosIn = (text: string, signs: readonly string[]): readonly string[] =>
  [...Array(text.length + 1).keys()].flatMap((at) => [
    text.slice(0, at) + text.slice(at + 1),
    ...signs.map((sign) => text.slice(0, at) + sign + text.slice(at)),
  ]);

/** Contents for JSON strings, made of the characters that a scanner uses to find the structure. */
const CONTENTS = [
  '',
  ...sequencesOf(['\\\\', '\\"', ':', ',', '{', '}', ']', ' ', '\\u0061', 'a'], 2),
];

/** Returns a JSON object with `count` members. With `again`, one more member repeats the key at that index. */
const membersWith = (count: number, again?: number): string => {
  const indexes = [...Array(count).keys(), ...(again === undefined ? [] : [again])];
  return `{${indexes.map((index, at) => `"a${10_000 + index}":${at}`).join(',')}}`;
};

/** Wraps a text in lists and objects until it is at this depth. The node allows 32 levels. */
const atDepth = (depth: number, text: string): string =>
  depth === 1 ? text : atDepth(depth - 1, depth % 2 === 0 ? `{"to":${text}}` : `[${text}]`);

const LONG = 'a'.repeat(BEYOND.bits16);

/** The families of texts for `read`, by their description. */
export const FAMILIES = {
  'short numbers': () => [
    ...sequencesOf(['0', '1', '-', '+', '.', 'e'], 3),
    ...typosIn('-1.5e+1', ['0', '.', 'E', '-', '_', 'x']),
  ],
  'short sequences of tokens': () => sequencesOf(['[', ']', '{', '}', ',', '"a":', '1'], 3),
  'texts with one typo': () =>
    typosIn('{"a":[1,true,{}],"b":null}', [',', ':', '"', '1', ' ', '\u00A0', '}', ']']),
  'texts with one odd character': () =>
    CHARACTERS.flatMap((sign) => [
      `[${sign}1]`,
      `"${sign}"`,
      `"\\${sign}"`,
      `"\\u0${sign}61"`,
      `"\\u${sign}061"`,
      JSON.stringify({ [sign]: sign }),
    ]),
  'strings that look like syntax': () =>
    CONTENTS.flatMap((content) => [
      `{"a":"${content}","b":"${content}"}`,
      `{"a":"${content}","a":1}`,
      `{"${content}":1,"a":2}`,
      `{"${content}":1,"${content}":2}`,
    ]),
  'large texts': () => [
    ...[9, 33, 1_025].flatMap((count) =>
      [undefined, 0, count - 1].map((again) => membersWith(count, again)),
    ),
    ...[3, 9, 17, 31].flatMap((depth) =>
      ['{"a":1,"b":2}', '{"a":1,"a":2}', '[9007199254740992]', '["\\ud800"]'].map((text) =>
        atDepth(depth, text),
      ),
    ),
    `{"a":${atDepth(30, '[]')},"a":1}`,
    `"${LONG}"`,
    `{"a":"${LONG}","a":1}`,
    ...['b', 'c'].map((last) => `{"${LONG.slice(0, 300)}b":1,"${LONG.slice(0, 300)}${last}":2}`),
  ],
} as const satisfies { readonly [description: string]: () => readonly string[] };

export type Family = keyof typeof FAMILIES;
