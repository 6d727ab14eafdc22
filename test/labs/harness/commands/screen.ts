/** A terminal of some width, for tests of what fits it. */
import { fitTerminal } from '#labs/harness/context/layout.ts';

/** The rows that these lines fill in a terminal of that width. */
export const onScreen = (columns: number, lines: () => readonly string[]): string[] => {
  fitTerminal({ columns }, {});
  try {
    return lines().flatMap((line) => line.match(new RegExp(`.{1,${columns}}`, 'g')) ?? ['']);
  } finally {
    fitTerminal({}, {});
  }
};

/** A text without white space, to find a sentence however it is wrapped. */
export const squeezed = (...lines: readonly string[]): string =>
  lines.join('').replaceAll(/\s/g, '');
