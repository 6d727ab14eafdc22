/**
 * Formats the results of the learner's `canonical` for feedback, and compares them with the form that RFC 8785
 * prescribes. The checks of lab 01 (content addressing) share these helpers.
 */
import type { Finding } from '#checkpoint';
import { given, type Given } from '../parts.ts';
import * as reference from '../reference.ts';

/**
 * Returns the result of a call, with the kind `error` if it throws. It is for calls whose errors another check reports.
 */
export const givenBy = (call: () => unknown): Given => {
  try {
    return given(call());
  } catch {
    return { kind: 'error' };
  }
};

const SHOWN_MAX = 300;

/** Shortens a long string to its beginning and its end. */
const abridged = (text: string): string =>
  text.length > SHOWN_MAX
    ? `${text.slice(0, 24)} ... ${text.slice(-24)} (${text.length} characters)`
    : text;

/**
 * Formats a string for any terminal. Characters other than printable ASCII become code points, because some look alike
 * or are invisible.
 */
export const shown = (text: string): string =>
  abridged(text).replaceAll(/[^ -~]/gu, (character) => {
    const number = character.codePointAt(0)!.toString(16).toUpperCase();
    return `<U+${number.padStart(4, '0')}>`;
  });

/** A string is shown without quotes, so every result that could be mistaken for another one says what it is. */
export const shownGiven = ({ kind, text, literal }: Given): string => {
  if (literal !== undefined) return `${shown(literal)}, which is no string`;
  if (text === 'undefined') return 'the string undefined';
  return text === undefined ? kind : shown(text) || 'an empty string';
};

/** The canonical form that RFC 8785 prescribes. */
export const textOf = (typed: string): string => reference.canonical(JSON.parse(typed))!;

/** In JSON, strings before a colon are keys. */
const keysIn = (text: string): readonly string[] =>
  [...text.matchAll(/("(?:[^"\\]|\\.)*")(\s*:)?/g)]
    .filter(([, , colon]) => colon)
    .map(([, key]) => key!);

const withoutSpace = (text: string): string => text.replaceAll(/("(?:[^"\\]|\\.)*")|\s+/g, '$1');

/** The value of a string; undefined if it is not JSON. */
export const parsed = (text: string): unknown => {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
};

const compared = (typed: string, saw: Given): Pick<Finding, 'input' | 'saw' | 'expected'> => ({
  input: shown(typed),
  saw: shownGiven(saw),
  expected: shown(textOf(typed)),
});

/** Returns a finding if `canonical` gave no string for a value that has a canonical form. */
export const judgeNoText = (typed: string, saw: Given): Finding | undefined => {
  if (saw.text !== undefined) return undefined;
  return {
    ...compared(typed, saw),
    diagnosis: 'refuses-a-plain-value',
    headline: 'canonical gives no string for a value that has a canonical form',
    because: 'only a value that parsing would not restore is refused',
  };
};

/** Returns a finding if parsing the result does not give the value back. */
export const judgeValue = (typed: string, saw: Given): Finding | undefined => {
  if (saw.text === undefined) return judgeNoText(typed, saw);
  const back = parsed(saw.text);
  if (back === undefined) {
    return {
      ...compared(typed, saw),
      diagnosis: 'text-is-no-json',
      headline: 'The string for this value is not valid JSON',
      because: 'parsing a canonical form must give the value back',
    };
  }
  if (reference.canonical(back) === textOf(typed)) return undefined;
  return {
    ...compared(typed, saw),
    diagnosis: 'reads-back-as-another',
    headline: 'Parsing this string gives another value back',
    because: 'a canonical form stands for its value: nothing may be added, lost or tidied up',
  };
};

/** Returns a finding if the keys are in the wrong order. `judgeValue` must have accepted the result. */
export const judgeOrder = (typed: string, saw: Given): Finding | undefined => {
  const [keys, right] = [keysIn(saw.text!), keysIn(textOf(typed))];
  const place = keys.findIndex((key, index) => JSON.parse(key) !== JSON.parse(right[index] ?? key));
  if (place < 0) return undefined;
  return {
    ...compared(typed, saw),
    diagnosis: 'keys-out-of-order',
    headline: `The key ${shown(keys[place]!)} comes before ${shown(right[place]!)}, and belongs after it`,
    because: 'every node sorts the keys of every object as strings, by their UTF-16 code units',
  };
};

const charactersOf = (text: string): string => text.split('').sort().join('');

/** Returns a finding if the spelling is wrong, in any order of the keys. `judgeValue` must have accepted the result. */
export const judgeSpelling = (typed: string, saw: Given): Finding | undefined => {
  const expected = textOf(typed);
  if (saw.text === expected) return undefined;
  const characters = charactersOf(expected);
  if (judgeOrder(typed, saw) && charactersOf(saw.text!) === characters) return undefined;
  return charactersOf(withoutSpace(saw.text!)) === characters
    ? {
        ...compared(typed, saw),
        diagnosis: 'white-space',
        headline: 'This string has white space that other nodes do not write',
        because: 'one more space gives another hash',
      }
    : {
        ...compared(typed, saw),
        diagnosis: 'spelled-otherwise',
        headline: 'Other nodes spell this value in another way',
        because: 'every node spells numbers and strings as JSON.stringify does',
      };
};
