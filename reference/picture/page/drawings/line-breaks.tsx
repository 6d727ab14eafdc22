/** Where a narrow lane or box may break its text. */
import type { ComponentChildren } from 'preact';

/**
 * Allows a break after `_` and before the port of an address, and none inside `10 000` or `120 s`. A zero-width space
 * would be copied into the learner's code with `over_limit`, and `<wbr>` is not.
 */
export const withBreaks = (text: string): ComponentChildren =>
  text
    .replaceAll(/(?<=\d) (?=%|(?:\d{3}|m?s)\b)/g, '\u00A0')
    .split(/(?<=_)|(?=:\d)/)
    .flatMap((part, index) => (index === 0 ? [part] : [<wbr key={index} />, part]));
