/** What canonical gave: shown to people, and compared with the form that RFC 8785 prescribes. */
import type { Finding } from '#checkpoint';
import type { Given } from '../parts.ts';
import * as reference from '../reference.ts';

const SHOWN_MAX = 300;

/** Of a long string, its beginning and its end. */
const abridged = (text: string): string =>
  text.length > SHOWN_MAX
    ? `${text.slice(0, 24)} ... ${text.slice(-24)} (${text.length} characters)`
    : text;

/** A string for any terminal. Characters beyond ASCII stand as numbers, because some look alike or are invisible. */
export const shown = (text: string): string =>
  abridged(text).replaceAll(/[^ -~]/gu, (character) => {
    const number = character.codePointAt(0)!.toString(16).toUpperCase();
    return `<U+${number.padStart(4, '0')}>`;
  });

export const shownGiven = ({ kind, text }: Given): string =>
  text === undefined ? kind : shown(text);

/** The canonical form that RFC 8785 prescribes. */
export const textOf = (typed: string): string => reference.canonical(JSON.parse(typed))!;

/** In JSON, strings before a colon are keys. */
const keysIn = (text: string): readonly string[] =>
  [...text.matchAll(/("(?:[^"\\]|\\.)*")(\s*:)?/g)]
    .filter(([, , colon]) => colon)
    .map(([, key]) => key!);

const withoutSpace = (text: string): string => text.replaceAll(/("(?:[^"\\]|\\.)*")|\s+/g, '$1');

type Words = Pick<Finding, 'diagnosis' | 'headline' | 'because'>;

/** What is wrong with a string that is not the expected one. */
const wordsFor = (text: string, expected: string): Words => {
  let back: unknown;
  try {
    back = JSON.parse(text);
  } catch {
    return {
      diagnosis: 'text-is-no-json',
      headline: 'The string for this value is not valid JSON',
      because: 'parsing a canonical form must give the value back',
    };
  }
  if (reference.canonical(back) !== expected) {
    return {
      diagnosis: 'reads-back-as-another',
      headline: 'Parsing this string gives another value back',
      because: 'a canonical form stands for its value: nothing may be added, lost or tidied up',
    };
  }
  const [keys, right] = [keysIn(text), keysIn(expected)];
  const place = keys.findIndex((key, index) => JSON.parse(key) !== JSON.parse(right[index] ?? key));
  if (place !== -1) {
    return {
      diagnosis: 'keys-out-of-order',
      headline: `The key ${shown(keys[place]!)} comes before ${shown(right[place]!)}`,
      because: 'every node sorts the keys of every object as strings, by their UTF-16 code units',
    };
  }
  return withoutSpace(text) === expected
    ? {
        diagnosis: 'white-space',
        headline: 'This string has white space that other nodes do not write',
        because: 'one more space gives another hash',
      }
    : {
        diagnosis: 'spelled-otherwise',
        headline: 'Other nodes spell this value in another way',
        because: 'every node spells numbers and strings as JSON.stringify does',
      };
};

/** canonical gave no canonical form for a value that has one. */
export const judgeNoText = (typed: string, saw: Given): Finding | undefined => {
  if (saw.text !== undefined) return undefined;
  const isRefused = saw.kind === 'undefined';
  return {
    diagnosis: isRefused ? 'refuses-a-plain-value' : 'gives-no-text',
    headline: isRefused
      ? 'canonical refuses a value that has a canonical form'
      : 'canonical must return a string, or undefined',
    input: shown(typed),
    saw: saw.kind,
    expected: shown(textOf(typed)),
    because: 'only a value that parsing would not restore is refused',
  };
};

/** What is wrong with the string that canonical gave for a value. */
export const judgeText = (typed: string, saw: Given): Finding | undefined => {
  const expected = textOf(typed);
  const { text } = saw;
  if (text === undefined) return judgeNoText(typed, saw);
  if (text === expected) return undefined;
  return {
    ...wordsFor(text, expected),
    input: shown(typed),
    saw: shown(text),
    expected: shown(expected),
  };
};
