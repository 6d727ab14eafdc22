/** Wraps help texts and messages to the width of the terminal, so that no word is cut in two. */
import type { WriteStream } from 'node:tty';
import { commandsHere } from './commands-here.ts';
import { stringWidth, wrapAnsi } from './width.cjs';

/** The width of the terminal; Infinity if the stream is not a terminal. */
export const terminalColumns = (stream: WriteStream = process.stdout): number =>
  (stream.isTTY && stream.columns) || Infinity;

/** If fewer columns than this are left for a summary, it goes below its name, not beside it. */
const EXPLAINED_COLUMNS_MIN = 24;
const INDENT = 4;
const UNBROKEN_SPACE = '\u00A0';
/** The space in `5 996`, at which a line must not end. */
const THOUSANDS = /(?<=\d)[ \u00A0](?=\d{3}\b)/g;

/**
 * Wraps a text at `columns`. All lines keep the indentation of the text, and those after the first get `more` extra
 * spaces.
 */
const wrapped = (text: string, columns: number, more = 0): string[] => {
  const indent = text.length - text.trimStart().length;
  const unbroken = text.trimStart().replace(THOUSANDS, UNBROKEN_SPACE);
  const lines = wrapAnsi(unbroken, columns - indent - more).replace(THOUSANDS, ' ');
  const [first = '', ...rest] = lines.split('\n');
  return [
    `${' '.repeat(indent)}${first}`,
    ...rest.map((line) => `${' '.repeat(indent + more)}${line}`),
  ];
};

/**
 * The help lines for an option or a command. The summary goes beside a name column of this `width`, or below the name
 * if there is no room.
 */
export const explained = (
  name: string,
  summary: string,
  width: number,
  columns = terminalColumns(),
): string[] => {
  const start = width + INDENT;
  const typed = commandsHere(name);
  const isNarrow = columns - start < EXPLAINED_COLUMNS_MIN;
  const below = wrapped(
    `${' '.repeat(isNarrow ? INDENT : start)}${commandsHere(summary)}`,
    columns,
  );
  const named = `  ${typed}`;
  if (isNarrow || stringWidth(typed) > width) return [...wrapped(named, columns, INDENT), ...below];
  const [first = '', ...rest] = below;
  return [`${named}${first.slice(named.length)}`, ...rest];
};

/** Wraps lines of a help that are plain text. */
export const fitted = (lines: readonly string[], columns = terminalColumns()): string[] =>
  lines.flatMap((line) => wrapped(commandsHere(line), columns));

/** A command in a message: up to the end of its quotes, which may hold quoted words, or of the line. */
const COMMAND = /(?<=")(?:npm|npx|kill)(?= )(?: "[^"]*"|[^"])*(?=")|(?:npm run|npx) .*/g;
/** A line with this indentation is meant to be copied, and is not wrapped. */
const COPIED = /^ {4}/;

/** Wraps a message, but not inside a command, so that the command can be copied whole. */
export const fittedMessage = (message: string, columns: number): string =>
  message
    .split('\n')
    .flatMap((line) => {
      if (stringWidth(line) <= columns || COPIED.test(line)) return line;
      const whole = line.replace(COMMAND, (command) => command.replaceAll(' ', UNBROKEN_SPACE));
      return wrapped(whole, columns).map((each) => each.replaceAll(UNBROKEN_SPACE, ' '));
    })
    .join('\n');
