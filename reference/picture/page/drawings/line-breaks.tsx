/** Marks where the text in a narrow lane of a timeline, or in a box of a graph, may break into lines. */
import type { ComponentChildren } from 'preact';

/**
 * Allows a break after `_` and before the port of an address, and none inside `10 000` or `120 s`. It uses `<wbr>`,
 * because a learner who copies `over_limit` into their code would copy a zero-width space with it.
 */
export const withBreaks = (text: string): ComponentChildren =>
  text
    .replaceAll(/(?<=\d) (?=%|(?:\d{3}|m?s)\b)/g, '\u00A0')
    .split(/(?<=_)|(?=:\d)/)
    .flatMap((part, index) => (index === 0 ? [part] : [<wbr key={index} />, part]));
