/** Finds and ranks the sections of the book that match a search query. */

/** A section that can be found. */
export interface Entry {
  readonly url: string;
  /** The title of its page. */
  readonly page: string;
  readonly title: string;
  readonly text: string;
  /** The terms for which the glossary leads to this section. */
  readonly explains: readonly string[];
}

/** The words of a question that say nothing about its subject. */
const STOP_WORDS = 'a an are can do does how i is my the to what why'.split(' ');
/** The pattern for the text that may separate two words of a phrase. */
const GAP = `[^a-z0-9]+(?:(?:${STOP_WORDS.join('|')}) )*`;

/**
 * Splits a text into words of letters and digits, in lower case and without plural endings. Stop words are dropped,
 * unless the text has no other words.
 */
const wordsOf = (text: string): string[] =>
  (text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [])
    .filter(
      (word, _, all) =>
        !STOP_WORDS.includes(word) || all.every((each) => STOP_WORDS.includes(each)),
    )
    .map((word) => word.replace(/(?<=.{3})(?:ies|(?<=[cs]h|x|ss)es|(?<!s)s)$|(?<=.{4})y$/, ''));

const LAB = /^\s*lab\W*0?(\d\d?)\s*$/i;
/** An old syllabus names a chapter by the number of its file. */
const CHAPTER = /^\s*(?:chapter|module)\W*0?(\d\d?)\s*$/i;

/** Whether the query is like "lab 7" or "chapter 8", and means this page. */
const isPageFor = (query: string, { url, title }: Entry): boolean => {
  const [lab, chapter] = [LAB.exec(query), CHAPTER.exec(query)];
  if (lab) return new RegExp(`^Lab 0?${lab[1]}:`).test(title);
  return chapter !== null && new RegExp(`^course/0?${chapter[1]}-[^#]*$`).test(url);
};

/** Matches these words in a row, each as the beginning of a word. */
const patternOf = (words: readonly string[]): RegExp =>
  new RegExp(`(?<![a-z0-9])${words.map((word) => `${word}[a-z]*`).join(GAP)}`, 'gi');

const count = (pattern: RegExp, text: string): number => text.match(pattern)?.length ?? 0;

/**
 * The entries that have all words of the query. The section that explains this term is first. Then come those with the
 * words in their title, and then those that use them most often. Among equals, the order of the book stays.
 */
export const rank = (entries: readonly Entry[], query: string): Entry[] => {
  const words = wordsOf(query);
  if (words.length === 0) return [];
  const phrase = patternOf(words);
  const patterns = words.map((word) => patternOf([word]));
  const isQuery = (text: string): boolean => wordsOf(text).join(' ') === words.join(' ');
  const scoreOf = (entry: Entry): number => {
    const { title, text, explains } = entry;
    if (explains.some(isQuery) || isPageFor(query, entry)) return 1000;
    // The chapter of lab 08 has both words of the query "chapter 08", but is not the page that the reader wants.
    if (CHAPTER.test(query)) return count(phrase, text);
    // "bloom" finds `createBloomFilter`.
    const name = `${title} ${title.replaceAll(/(?<=[a-z])(?=[A-Z])/g, ' ')}`;
    const counts = patterns.map((pattern) => count(pattern, `${name} ${text}`));
    if (counts.includes(0)) return 0;
    const inTitle = patterns.filter((pattern) => count(pattern, name) > 0).length / words.length;
    const uses = 5 * count(phrase, text) + Math.min(...counts);
    return (isQuery(title) ? 100 : 10 * inTitle ** 2) + Math.log2(1 + uses);
  };
  return entries
    .map((entry) => ({ entry, score: scoreOf(entry) }))
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score)
    .map(({ entry }) => entry);
};

/** Some words before the first match in a text, the match, and some words after it. */
export const excerptOf = (text: string, query: string): [string, string, string] => {
  const words = wordsOf(query);
  const patterns = [words, ...words.map((word) => [word])].map(patternOf);
  const match = patterns.map((pattern) => pattern.exec(text)).find(Boolean);
  const [start, found] = match ? [match.index, match[0]] : [0, ''];
  const before = text.slice(0, start).split(' ');
  const after = text.slice(start + found.length).split(' ');
  return [
    (before.length > 10 ? ['…', ...before.slice(-10)] : before).join(' '),
    found,
    (after.length > 20 ? [...after.slice(0, 20), '…'] : after).join(' '),
  ];
};
