/**
 * Normalises, validates and compares Unicode names, such as Jörg, Zoë, O'Brien, 李, and a currency called €.
 *
 *   normalName   the canonical spelling of a name: an ö is one letter, however it was typed
 *   foldedName   the same without case, to compare what people type
 *   nameFault    why a text is not a valid name, in words
 *   lookOf       the _look_ of a name: a text that is equal for confusable names, so that the second can be refused
 *   looksOf      the look, and a second one if a capital I or a small l can be misread
 *   plainName    the name in the letters A to Z, for `network.json`, whose names have no other letters
 */
import { asTyped } from './as-typed.ts';

export const NAME_LENGTH_MAX = 64;

/**
 * Normalises a name to NFC, with one kind of apostrophe and hyphen, and single spaces. Persian and Indian keyboards
 * write U+200C and U+200D between letters. These are invisible, so they are removed.
 */
export const normalName = (text: string): string =>
  text
    .replace(/\u200C|\u200D/gu, '')
    .normalize('NFC')
    .replace(/[‘’‛ʹʻʼ′＇`´]/gu, "'")
    .replace(/[‐‑–−－]/gu, '-')
    .replace(/\s+/gu, ' ')
    .trim();

/**
 * Folds the case of a name. Two texts are the same name if their results are equal. Two letters need extra care: Σ has
 * two small forms, and İ in lower case is an i with a second dot.
 */
export const foldedName = (text: string): string =>
  normalName(normalName(text).toLowerCase().replaceAll('ς', 'σ').replaceAll('i\u0307', 'i'));

/** Writing systems that use one script. */
const SCRIPTS =
  'Latin Greek Cyrillic Armenian Georgian Hebrew Arabic Syriac Thaana Devanagari Bengali Gurmukhi Gujarati Oriya ' +
  'Tamil Telugu Kannada Malayalam Sinhala Thai Lao Tibetan Myanmar Khmer Mongolian Ethiopic Cherokee Tifinagh';

/** A pattern for the letters of each writing system. Japanese, Korean and Chinese mix several scripts. */
const SYSTEMS: readonly RegExp[] = [
  ['Han', 'Hiragana', 'Katakana'],
  ['Han', 'Hangul'],
  ['Han', 'Bopomofo'],
  ...SCRIPTS.split(' ').map((script) => [script]),
].map((scripts) => {
  const classes = scripts.map((script) => `\\p{Script=${script}}`);
  return new RegExp(`[${classes.join('')}]`, 'u');
});

/** Whether all letters are of one writing system. Marks and signs that several systems share do not count. */
const isOneSystem = (name: string): boolean => {
  const letters = (name.match(/[\p{L}\p{M}]/gu) ?? []).filter(
    (letter) => !/[\p{Script=Common}\p{Script=Inherited}]/u.test(letter),
  );
  const isKnown = letters.some((letter) => SYSTEMS.some((system) => system.test(letter)));
  return !isKnown || SYSTEMS.some((system) => letters.every((letter) => system.test(letter)));
};

/**
 * Returns why a text is not a valid name, or undefined if it is valid. A later Unicode version has more letters, so two
 * nodes may disagree about a rare name. The caller must therefore use it only for what people type, and not for a
 * decision on which nodes must agree.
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
 * Letters that look like others, after case and marks were removed. Notices (certificates of the council) store results
 * of `lookOf`, and the looks of later names are compared with those. So an entry of this table must never change.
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
 * Returns the look of a name. Two names that people would confuse have the same look. Marks such as the dots of ö,
 * case, and signs between letters do not count. A sign between two digits counts, because `team 1-1` is not `team 11`.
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

/** The name as people may read it. A capital I looks like a small l, so `AIice` is read as Alice, and `lan` as Ian. */
const asRead = (name: string): string =>
  normalName(name)
    .replace(/(?<=\p{L})I(?=I*\p{Ll})/gu, 'l')
    .replace(/(?<!\p{L})l/gu, 'I');

/**
 * The looks by which a new name is compared: people confuse two names that share one of them. `lookOf` alone does not
 * treat i as l, because Maria is not Marla.
 */
export const looksOf = (name: string): readonly string[] => [
  ...new Set([lookOf(name), lookOf(asRead(name))]),
];

/** The spelling in A to Z of letters such as ß, which removing marks does not convert. */
const SPELLED_OUT: ReadonlyMap<string, string> = new Map(
  Object.entries({
    ß: 'ss', ẞ: 'SS', æ: 'ae', Æ: 'Ae', œ: 'oe', Œ: 'Oe', ø: 'o', Ø: 'O', đ: 'd', Đ: 'D', ð: 'd', Ð: 'D', ł: 'l', Ł: 'L',
    þ: 'th', Þ: 'Th', ħ: 'h', Ħ: 'H', ŧ: 't', Ŧ: 'T', ı: 'i', ə: 'e', Ə: 'E', ŋ: 'ng', Ŋ: 'Ng',
  }),
); // prettier-ignore

/**
 * Converts a name to the letters of `network.json`: `Jorg` for Jörg. Returns undefined if nothing is left, as for 李.
 */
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
