/**
 * Names as people have them: Jörg, Zoë, O'Brien, 李, and a currency called €.
 *
 *   normalName   one spelling for one name: an ö is one letter, however it was typed
 *   foldedName   the same without case, to compare what people type
 *   nameFault    why a text is no name, in words
 *   lookOf       what a name looks like, to refuse a second one that people would take for the first
 *   looksOf      the same, and how it is read if it has a capital I or a small l
 *   plainName    letters from A to Z, for `network.json`, whose names have no others
 */
import { asTyped } from './as-typed.ts';

export const NAME_LENGTH_MAX = 64;

/**
 * NFC, with one kind of apostrophe and hyphen, and single spaces. Persian and Indian keyboards write U+200C and U+200D
 * between letters. Nobody sees them, so they are left out.
 */
export const normalName = (text: string): string =>
  text
    .replace(/\u200C|\u200D/gu, '')
    .normalize('NFC')
    .replace(/[‘’‛ʹʻʼ′＇`´]/gu, "'")
    .replace(/[‐‑–−－]/gu, '-')
    .replace(/\s+/gu, ' ')
    .trim();

/** Two texts are the same name if this is equal. Σ has two small forms, and İ has a dot that i has anyway. */
export const foldedName = (text: string): string =>
  normalName(normalName(text).toLowerCase().replaceAll('ς', 'σ').replaceAll('i\u0307', 'i'));

/** Writing systems that use one script. */
const SCRIPTS =
  'Latin Greek Cyrillic Armenian Georgian Hebrew Arabic Syriac Thaana Devanagari Bengali Gurmukhi Gujarati Oriya ' +
  'Tamil Telugu Kannada Malayalam Sinhala Thai Lao Tibetan Myanmar Khmer Mongolian Ethiopic Cherokee Tifinagh';

/** Letters of each writing system. Japanese, Korean and Chinese mix several scripts. */
const SYSTEMS: readonly RegExp[] = [
  ['Han', 'Hiragana', 'Katakana'],
  ['Han', 'Hangul'],
  ['Han', 'Bopomofo'],
  ...SCRIPTS.split(' ').map((script) => [script]),
].map((scripts) => {
  const classes = scripts.map((script) => `\\p{Script=${script}}`);
  return new RegExp(`[${classes.join('')}]`, 'u');
});

/** Whether no two letters are of different writing systems. Marks and signs that several of them share do not count. */
const isOneSystem = (name: string): boolean => {
  const letters = (name.match(/[\p{L}\p{M}]/gu) ?? []).filter(
    (letter) => !/[\p{Script=Common}\p{Script=Inherited}]/u.test(letter),
  );
  const isKnown = letters.some((letter) => SYSTEMS.some((system) => system.test(letter)));
  return !isKnown || SYSTEMS.some((system) => letters.every((letter) => system.test(letter)));
};

/**
 * Why a text is no name; undefined if it is one. A later Unicode version has more letters, so two nodes may disagree
 * about a rare name: this is for what people type, and decides nothing between nodes.
 */
export const nameFault = (text: string): string | undefined => {
  const name = normalName(text);
  const [stray] = /[^\p{L}\p{M}\p{N} '._-]|\p{Default_Ignorable_Code_Point}/u.exec(name) ?? [];
  if (stray !== undefined) {
    return `expected letters, digits, spaces and ' . - _, got ${asTyped(stray)} in ${asTyped(text)}`;
  }
  if (!/\p{L}/u.test(name)) return `expected a name with a letter, got ${asTyped(text)}`;
  if (!/^[\p{L}\p{N}']/u.test(name)) {
    return `expected a letter or a digit first, got ${asTyped(text)}`;
  }
  const { length } = Array.from(name);
  if (length > NAME_LENGTH_MAX) {
    return `expected at most ${NAME_LENGTH_MAX} characters, got ${length} in ${asTyped(text)}`;
  }
  return isOneSystem(name)
    ? undefined
    : `expected letters of one writing system, got several in ${asTyped(text)}`;
};

/**
 * Letters that look like others, after case and marks were taken away. Notices carry looks, so an entry of this table
 * never changes.
 */
const LOOK_ALIKES: ReadonlyMap<string, string> = new Map(
  Object.entries({
    // Digits and Latin
    '0': 'o', '1': 'l',
    ß: 'ss', æ: 'ae', œ: 'oe', ø: 'o', đ: 'd', ð: 'd', ł: 'l', ħ: 'h', ŧ: 't', þ: 'p', ı: 'i', ȷ: 'j', ĸ: 'k', ɑ: 'a', ɡ: 'g',
    // Cyrillic
    а: 'a', в: 'b', г: 'r', е: 'e', ѕ: 's', і: 'i', ј: 'j', к: 'k', м: 'm', н: 'h', о: 'o', п: 'n', р: 'p', с: 'c', т: 't', у: 'y',
    х: 'x', ӏ: 'l', һ: 'h', ԁ: 'd', ԛ: 'q', ԝ: 'w', ѵ: 'v', ү: 'y', ғ: 'f', қ: 'k', ө: 'o',
    // Greek
    α: 'a', β: 'b', γ: 'y', ε: 'e', ζ: 'z', η: 'n', ι: 'i', κ: 'k', μ: 'm', ν: 'v', ο: 'o', ρ: 'p', τ: 't', υ: 'u', χ: 'x',
    ω: 'w',
  }),
); // prettier-ignore

/**
 * Two names that people would confuse have the same look. Marks such as the dots of ö, case, and signs between letters
 * do not count. A sign between two digits counts, because `team 1-1` is not `team 11`.
 */
export const lookOf = (name: string): string =>
  Array.from(
    foldedName(name)
      .normalize('NFKD')
      .toLowerCase()
      .normalize('NFKD')
      .replace(/[\u0300-\u036f|]/gu, '')
      .replace(/(?<=\p{N})[^\p{L}\p{M}\p{N}]+(?=\p{N})/gu, '|')
      .replace(/[^\p{L}\p{M}\p{N}|]/gu, ''),
    (letter) => LOOK_ALIKES.get(letter) ?? letter,
  ).join('');

/** In print, a capital I is a small l: `AIice` is read as Alice, and `lan` as Ian. */
const asRead = (name: string): string =>
  normalName(name)
    .replace(/(?<=\p{L})I(?=I*\p{Ll})/gu, 'l')
    .replace(/(?<!\p{L})l/gu, 'I');

/**
 * What a new name is compared by: people confuse two names that share one of these looks. `lookOf` does not take i for
 * l, because Maria is not Marla.
 */
export const looksOf = (name: string): readonly string[] => [
  ...new Set([lookOf(name), lookOf(asRead(name))]),
];

/** Letters that have no form without marks. */
const SPELLED_OUT: ReadonlyMap<string, string> = new Map(
  Object.entries({
    ß: 'ss', ẞ: 'SS', æ: 'ae', Æ: 'Ae', œ: 'oe', Œ: 'Oe', ø: 'o', Ø: 'O', đ: 'd', Đ: 'D', ð: 'd', Ð: 'D', ł: 'l', Ł: 'L',
    þ: 'th', Þ: 'Th', ħ: 'h', Ħ: 'H', ŧ: 't', Ŧ: 'T', ı: 'i', ə: 'e', Ə: 'E', ŋ: 'ng', Ŋ: 'Ng',
  }),
); // prettier-ignore

/** The same name in the letters of `network.json`: `Jorg` for Jörg; undefined for 李. */
export const plainName = (name: string): string | undefined => {
  const letters = Array.from(normalName(name), (letter) => SPELLED_OUT.get(letter) ?? letter);
  const plain = letters
    .join('')
    .normalize('NFKD')
    .replaceAll(' ', '-')
    .replace(/[^A-Za-z0-9_-]/gu, '')
    .replace(/^[^A-Za-z]+/u, '')
    .slice(0, 32);
  return plain === '' ? undefined : plain;
};
