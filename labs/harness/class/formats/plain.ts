/** Texts that every format can hold. Learners' code prints and throws what it likes. */

/** Control characters, halves of a character, and what XML 1.0 excludes. Each tab and line end stays. */
const UNFIT = /[^\t\n\u0020-\u007E\u00A0-\uD7FF\uE000-\uFDCF\uFDF0-\uFFFD\u{10000}-\u{10FFFF}]/gu;

const plainText = (text: string): string =>
  text.replaceAll(/\r\n?/g, '\n').replaceAll(UNFIT, '\uFFFD');

/**
 * The same value. Every text in it has LF at the end of lines, and a sign in place of each character that does not fit.
 */
export const plain = <Value>(value: Value): Value => {
  if (typeof value === 'string') return plainText(value) as Value;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(plain) as Value;
  const fields = Object.entries(value).map(([name, each]) => [plainText(name), plain(each)]);
  return Object.fromEntries(fields) as Value;
};
