/** Help and messages in lines that fit the terminal, so that no word is cut in two. */
import type { WriteStream } from 'node:tty';
import stringWidth from 'string-width';
import wrapAnsi from 'wrap-ansi';
import { commandsHere } from './commands-here.ts';

/** The columns of the terminal; no limit elsewhere. */
export const terminalColumns = (stream: WriteStream = process.stdout): number =>
  (stream.isTTY && stream.columns) || Infinity;

/** What is explained in fewer columns than these stands below its name, not beside it. */
const EXPLAINED_COLUMNS_MIN = 24;
const INDENT = 4;
const UNBROKEN_SPACE = '\u00A0';
/** The space in `5 996`, at which a line must not end. */
const THOUSANDS = /(?<=\d)[ \u00A0](?=\d{3}\b)/g;

/** Text in lines of at most `columns`. All lines begin with as many spaces as the text, the later ones with `more`. */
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

/** A word or a command and what it does: side by side with others of that width, or one below the other. */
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

/** Other lines of a help. */
export const fitted = (lines: readonly string[], columns = terminalColumns()): string[] =>
  lines.flatMap((line) => wrapped(commandsHere(line), columns));

/** A command in a message: up to the end of its quotes, which may hold quoted words, or of the line. */
const COMMAND = /(?<=")(?:npm|npx|kill)(?= )(?: "[^"]*"|[^"])*(?=")|(?:npm run|npx) .*/g;
/** What a person copies from a line of its own stands behind as many spaces. */
const COPIED = /^ {4}/;

/** A message without line ends inside a command, so that it can be copied whole. */
export const fittedMessage = (message: string, columns: number): string =>
  message
    .split('\n')
    .flatMap((line) => {
      if (stringWidth(line) <= columns || COPIED.test(line)) return line;
      const whole = line.replace(COMMAND, (command) => command.replaceAll(' ', UNBROKEN_SPACE));
      return wrapped(whole, columns).map((each) => each.replaceAll(UNBROKEN_SPACE, ' '));
    })
    .join('\n');
