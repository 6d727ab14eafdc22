/**
 * Parses a list that is given as one argument of a command: `02,07`.
 *
 * PowerShell reads such an argument as an array. The script `npm.ps1` of npm 10.8 passes it on as one argument with
 * spaces in place of the commas. With every npm, a number in it loses its leading zeros. So `02,07` can arrive as
 * `2 7`.
 */

/** A name has at most 64 characters, and so at most this many words. */
const ITEM_WORDS_MAX = 32;

/** The items that these words spell; undefined if there is no way to group them, or more than one. */
const grouped = (
  words: readonly string[],
  isItem: (text: string) => boolean,
): string[] | undefined => {
  /** Element n holds up to two ways to group the first n words. */
  const ways: string[][][] = [[[]]];
  for (let end = 1; end <= words.length; end++) {
    const found: string[][] = [];
    for (let start = Math.max(0, end - ITEM_WORDS_MAX); start < end; start++) {
      const item = words.slice(start, end).join(' ');
      if (isItem(item)) found.push(...ways[start]!.map((items) => [...items, item]));
    }
    ways.push(found.slice(0, 2));
  }
  const [way, other] = ways.at(-1)!;
  return other ? undefined : way;
};

/** The items between the commas of a text, with the spaces inside them. */
export const listedByCommas = (text: string): string[] =>
  text.split(',').map((each) => each.trim());

/**
 * The items between the commas of a text or, if it has no comma, between its spaces. Give `isItem` if an item can have
 * spaces, as a name can. A text then stays whole if it is an item, or if it cannot be divided in exactly one way.
 */
export const listed = (text: string, isItem?: (text: string) => boolean): string[] => {
  if (text.includes(',')) return listedByCommas(text);
  const whole = text.trim();
  const words = whole.split(/ +/);
  if (!isItem) return words;
  return isItem(whole) ? [whole] : (grouped(words, isItem) ?? [whole]);
};

/** The advice for a text that may be one value with spaces, or a list whose commas are lost. */
export const quotesAdvice = (text: string): string =>
  `If it is a list, type it with commas and in quotes: "${listed(text).join(',')}"`;
