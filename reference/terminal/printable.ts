/** Formats values for printing: untrusted text, times, counts and sizes. This file also runs in a browser. */

/**
 * Replaces control characters, so that untrusted text can neither move the cursor nor change the direction of a line.
 */
export const printable = (value: string): string =>
  value.replace(/[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu, '?');

/** Letters that are written from right to left: the blocks that Unicode keeps for them. */
const RIGHT_TO_LEFT =
  /[\u0590-\u08FF\uFB1D-\uFDFF\uFE70-\uFEFE\u{10800}-\u{10FFF}\u{1E800}-\u{1EFFF}]/u;

/** Has no width, and counts as a letter that is written from left to right. */
const LEFT_TO_RIGHT_MARK = '\u200E';

/**
 * Like `printable`, for a text inside a line: after a right-to-left name such as אבי, amounts and columns keep their
 * places.
 */
export const printableInLine = (value: string): string => {
  const text = printable(value);
  return RIGHT_TO_LEFT.test(text) ? `${LEFT_TO_RIGHT_MARK}${text}${LEFT_TO_RIGHT_MARK}` : text;
};

/** Removes the marks that `printableInLine` adds, because users copy names and paths from the output. */
export const withoutMarks = (word: string): string => word.replaceAll(LEFT_TO_RIGHT_MARK, '');

/** Characters without width that come with copied text. Joiners belong to words and to emoji. */
export const UNSEEN = /[\u00AD\u200B\u200E\u200F\u202A-\u202E\u2060\u2066-\u2069\uFEFF]/gu;

/**
 * Normalises a text, so that texts are equal if they differ only in spaces, line ends, invisible characters or the
 * encoding of an accent.
 */
export const visible = (text: string): string =>
  text
    .replace(UNSEEN, '')
    .normalize('NFC')
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim();

/**
 * A date and time in UTC, for a column whose heading says so.
 *
 * A record may contain any number of milliseconds, but dates end with the year 275760 (ECMA-262, 21.4.1.1). A number
 * outside of their range is printed as it is.
 */
export const time = (milliseconds: number): string => {
  const date = new Date(milliseconds);
  return Number.isNaN(date.getTime())
    ? String(milliseconds)
    : date.toISOString().slice(0, 19).replace('T', ' ');
};

/** A count with its noun: `1 record`, `2 records`. */
export const counted = (count: number, one: string, many = `${one}s`): string =>
  `${count} ${count === 1 ? one : many}`;

/** The most names in a message. A user who mistyped one does not want to read thousands. */
const NAMES_SHOWN_MAX = 20;

/** Names for a message, the first few where there are many. */
export const someOf = (names: readonly string[]): string => {
  const more = names.length - NAMES_SHOWN_MAX;
  return `${names.slice(0, NAMES_SHOWN_MAX).join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
};

/** A size with its unit: `512 B`, `1.5 KiB`. */
export const sizeText = (bytes: number): string => {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
  const power = Math.min(units.length - 1, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `${(bytes / 2 ** (10 * power)).toFixed(power === 0 ? 0 : 1)} ${units[power]}`;
};
