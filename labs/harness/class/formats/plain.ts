/** Cleans texts so that every report format can hold them. A learner's code can print or throw any characters. */

/** Matches control characters, lone surrogates, and the characters that XML 1.0 excludes. Tabs and line ends stay. */
const UNFIT = /[^\t\n\u0020-\u007E\u00A0-\uD7FF\uE000-\uFDCF\uFDF0-\uFFFD\u{10000}-\u{10FFFF}]/gu;

const plainText = (text: string): string =>
  text.replaceAll(/\r\n?/g, '\n').replaceAll(UNFIT, '\uFFFD');

/**
 * Returns a deep copy in which every string has LF at the end of lines, and U+FFFD in place of each character that
 * `UNFIT` matches.
 */
export const plain = <Value>(value: Value): Value => {
  if (typeof value === 'string') return plainText(value) as Value;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(plain) as Value;
  const fields = Object.entries(value).map(([name, each]) => [plainText(name), plain(each)]);
  return Object.fromEntries(fields) as Value;
};
