/** Where a narrow lane or box may break its text. */

/** Allows a break after `_` and before the port of an address, and none inside `10 000` or `120 s`. */
export const withBreaks = (text: string): string =>
  text.replaceAll(/(?<=_)|(?=:\d)/g, '\u200B').replaceAll(/(?<=\d) (?=(?:\d{3}|m?s)\b)/g, '\u00A0');
