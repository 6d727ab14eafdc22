/**
 * Computes the spellings of a person's name that platforms and students use, for matching submissions to the class
 * list.
 */
import { normalName } from '#labs/harness/context/class-file.ts';

/** The ASCII forms of letters that are not simply a Latin letter with an accent. */
const IN_ASCII: { readonly [letter: string]: string } = {
  ß: 'ss',
  æ: 'ae',
  œ: 'oe',
  ø: 'o',
  ł: 'l',
  đ: 'd',
  ı: 'i',
};

const withoutAccents = (name: string): string =>
  name
    .normalize('NFD')
    .replaceAll(/[\u0300-\u036F]/g, '')
    .replaceAll(/./g, (letter) => IN_ASCII[letter] ?? letter);

/** Returns the ASCII forms of a name: `muller` and `mueller` for `müller`. */
const asciiForms = (name: string): readonly string[] => {
  const normal = normalName(name);
  return [normal, normal.replaceAll(/[äöü]/g, '$&e')].map(withoutAccents);
};

const wordsOf = (name: string): readonly string[] => name.match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];

/** Returns every rotation of the words, because platforms differ in where they put the family name. */
const rotations = (words: readonly string[]): readonly (readonly string[])[] =>
  words.map((_, at) => [...words.slice(at), ...words.slice(0, at)]);

/** Returns the forms of a name without accents, spaces and punctuation: `annakovacs`. */
export const keysOf = (name: string): readonly string[] =>
  asciiForms(name).map((form) => wordsOf(form).join(''));

/**
 * The keys under which a name is found. `wei.wang2` and `wei.x.wang` are also found as `weiwang`, because these people
 * have the same name.
 */
export const allKeysOf = (name: string): readonly string[] =>
  [name, name.replaceAll(/\d/g, '')]
    .flatMap(asciiForms)
    .map(wordsOf)
    .flatMap((words) => [words, words.toSpliced(1, words.length - 2)])
    .flatMap(rotations)
    .map((words) => words.join(''));

/** Returns the spellings that a student of this name may have typed: `Anna Kovács`, `anna.kovacs`, `kovacsanna`. */
export const spellingsOf = (name: string): readonly string[] =>
  [normalName(name), ...asciiForms(name)]
    .flatMap((form) => [wordsOf(form.replaceAll(/['’]/g, '')), form.split(/[\s,]+/)])
    .flatMap(rotations)
    .flatMap((words) => [' ', '.', ''].map((sign) => words.join(sign)));

/**
 * Returns the words of a name in Latin letters that has a given and a family name. A login such as `annak` has none.
 */
export const fullNameWords = (name: string): readonly string[] =>
  asciiForms(name).flatMap((form) => {
    const words = wordsOf(form).flatMap((word) => /^([a-z]{2,})\d?$/.exec(word)?.[1] ?? []);
    return words.length > 1 ? words : [];
  });

/** Logins that shorten `Ben Okoye`: `bokoye`, `okoyeb`, `beno`, `oben`. */
export const shortFormsOf = (name: string): readonly string[] => {
  const [first = '', ...others] = wordsOf(name);
  const last = others.at(-1);
  if (last === undefined || !name.includes(' ') || /\d/.test(name)) return [];
  return [first[0] + last, last + first[0], first + last[0], last[0] + first];
};

/** Whether a name has this word, also where a platform leaves out the spaces. `Julia` does not have `li`. */
export const hasWord = (name: string, word: string): boolean =>
  asciiForms(name)
    .map(wordsOf)
    .some((words) => {
      const key = words.join('');
      if (word.length > 3) return key.includes(word);
      return words.length > 1 ? words.includes(word) : key.startsWith(word) || key.endsWith(word);
    });
