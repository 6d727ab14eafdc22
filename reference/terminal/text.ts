/** Formats the output of commands for people: tables, lists of names with values, and times. */
import chalk from 'chalk';
import { terminalColumns } from './fitted.ts';
import { counted, printable, printableInLine, time } from './printable.ts';
import { asWritten } from './commands-here.ts';
import { stringWidth } from './width.cjs';

export { counted, printable, time };
export { quoted } from './quoted.ts';

/**
 * The fields of answers that hold the kit's own sentences, whose commands are rewritten. All other fields may hold a
 * user's text.
 */
const OF_KIT = [
  'command',
  'commandThere',
  'hindrance',
  'keyWarning',
  'note',
  'notes',
  'obstacle',
  'reason',
  'refused',
  'risks',
];

/** Makes every string in a JSON value safe to print inside a line, including the names of fields. */
export const allPrintable = <Value>(value: Value, field = ''): Value => {
  if (typeof value === 'string') {
    const text = printableInLine(value);
    return (OF_KIT.includes(field) ? text : asWritten(text)) as Value;
  }
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((each) => allPrintable(each, field)) as Value;
  const fields = Object.entries(value).map(([name, each]) => [
    printable(name),
    allPrintable(each, name),
  ]);
  return Object.fromEntries(fields) as Value;
};

/** A JSON value in a cell or a line: nothing for null, a text as it is. */
export const text = (value: unknown): string => {
  if (value === null || value === undefined) return '';
  return typeof value === 'string' ? value : JSON.stringify(value);
};

/** A date and time in a sentence: the Z stands for UTC. */
export const timeInText = (milliseconds: number): string => `${time(milliseconds)}Z`;

/** The current date and time, for the beginning of an event's line. It has the date because a node may run for days. */
export const timeNow = (): string => timeInText(Date.now());

/** The spaces that pad a cell to a width in terminal columns. 李 takes two columns, and a combining accent none. */
const spacesFor = (cell: string, width: number): string =>
  ' '.repeat(Math.max(0, width - stringWidth(cell)));

/** What stands before the second and later lines of a row. */
const INDENT = '  ';

/**
 * Rows under headings, each column as wide as its widest cell; numbers to the right, nothing for null. A row that
 * is wider than the terminal takes several lines, so that no cell is cut in two.
 */
export const table = (
  headings: readonly string[],
  rows: readonly (readonly (string | number | null)[])[],
  terminalWidth = terminalColumns(),
): string[] => {
  const texts = rows.map((row) => row.map(text));
  const widths = headings.map((heading, column) =>
    Math.max(stringWidth(heading), ...texts.map((row) => stringWidth(row[column]!))),
  );
  /** The first column of each line. */
  const starts = [0];
  let end = -2;
  for (const [column, width] of widths.entries()) {
    end += 2 + width;
    if (end <= terminalWidth || column === 0) continue;
    end = INDENT.length + width;
    starts.push(column);
  }
  const lines = (cells: readonly string[]): string[] => {
    const padded = cells.map((cell, column) => {
      const spaces = spacesFor(cell, widths[column]!);
      return /^[+-]?\d+(?:\.\d+)?$/.test(cell) ? `${spaces}${cell}` : `${cell}${spaces}`;
    });
    return starts
      .map((start, line) =>
        padded
          .slice(start, starts[line + 1])
          .join('  ')
          .trimEnd(),
      )
      .filter((line, number) => number === 0 || line !== '')
      .map((line, number) => (number === 0 ? line : `${INDENT}${line}`));
  };
  return [...lines(headings).map((line) => chalk.dim(line)), ...texts.flatMap(lines)];
};

/** One line with the name and the value for each field that is neither null nor undefined. */
export const pairs = (facts: object): string[] => {
  const known = Object.entries(facts as { readonly [name: string]: unknown }).filter(
    ([, each]) => each !== null && each !== undefined,
  );
  const width = Math.max(0, ...known.map(([name]) => stringWidth(name)));
  return known.map(([name, each]) => `${name}${spacesFor(name, width)}  ${text(each)}`);
};
