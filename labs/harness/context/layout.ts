/**
 * Wraps and colours the harness's output for a terminal. Lines are as wide as the terminal, at most 100 columns, and
 * have a hanging indent. Colour only repeats what the words say, so nothing is lost without it.
 */
import { Chalk, supportsColor } from 'chalk';
import { counted, printable } from '#reference/terminal/text.ts';
import { commandsHere } from '#reference/terminal/commands-here.ts';

type Environment = { readonly [name: string]: string | undefined };

const COLUMNS = { min: 40, max: 100 } as const;
/** No line is wider, except one that holds a path or a command. */
export let COLUMNS_MAX: number = COLUMNS.max;

/** Makes lines as wide as that terminal is, or as the variable COLUMNS says. */
export const fitTerminal = (
  { columns = COLUMNS.max }: { readonly columns?: number },
  environment: Environment,
): void => {
  const wanted = Number(environment['COLUMNS']) || columns;
  COLUMNS_MAX = Math.min(COLUMNS.max, Math.max(COLUMNS.min, wanted));
};

const PATH_CHARACTERS_MAX = 260;

/** Where the text of a field begins. */
const FIELD_COLUMN = 15;

type Dye = (text: string) => string;

/** A colouring function for each role that a text can have. */
export interface Paint {
  readonly good: Dye;
  readonly bad: Dye;
  readonly open: Dye;
  readonly strong: Dye;
  readonly faint: Dye;
}

const same: Dye = (text) => text;

/** No colour at all. */
export const plain: Paint = { good: same, bad: same, open: same, strong: same, faint: same };

/** Returns colours if the stream is a terminal that supports them, and NO_COLOR (no-color.org) is not set. */
export const paintFor = (stream: { readonly isTTY?: boolean }, environment: Environment): Paint => {
  const level = supportsColor === false ? 0 : supportsColor.level;
  if (stream.isTTY !== true || (environment['NO_COLOR'] ?? '') !== '' || level === 0) return plain;
  const chalk = new Chalk({ level });
  return {
    good: (text) => chalk.green(text),
    bad: (text) => chalk.red.bold(text),
    open: (text) => chalk.yellow(text),
    strong: (text) => chalk.bold(text),
    faint: (text) => chalk.dim(text),
  };
};

/** Whether a word is the path of a file, perhaps with a line or an anchor, or of a lab's folder. A URL is none. */
export const isPath = (word: string): boolean =>
  word.length <= PATH_CHARACTERS_MAX &&
  !word.includes('://') &&
  /[\\/](?:lab-\d\d-[\w-]+[\\/]?|[\w.-]+\.[a-z]+(?:[:#][\w-]+)?)[.,:;]?$/.test(word);

/** A word that is wider than the column is cut into pieces, unless it is a path. */
const piecesOf = (word: string, widthMax: number): string[] =>
  word.length <= widthMax || isPath(word)
    ? [word]
    : Array.from({ length: Math.ceil(word.length / widthMax) }, (_, index) =>
        word.slice(index * widthMax, (index + 1) * widthMax),
      );

const wrapLine = (line: string, widthMax: number): string[] => {
  const indent = /^ */.exec(line)![0].slice(0, Math.floor(widthMax / 2));
  const words = line
    .trim()
    .split(/ +/)
    .flatMap((word) => piecesOf(word, widthMax - indent.length));
  const lines: string[] = [];
  for (const word of words) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + 1 + word.length <= widthMax) {
      lines[lines.length - 1] = `${last} ${word}`;
    } else {
      lines.push(indent + word);
    }
  }
  return lines;
};

/**
 * Wraps a text into lines of at most that width, and keeps its own line breaks. If the text has several lines, a line
 * that fits keeps its spaces, because it can be a row of a table. Lines beyond `linesMax` are left out, and the last
 * line then ends with three dots.
 */
export const wrap = (
  text: string,
  widthMax: number,
  linesMax = Number.POSITIVE_INFINITY,
): string[] => {
  const own = commandsHere(text)
    .split('\n')
    .map((line) => printable(line.replaceAll('\t', '  ')));
  const lines = own.flatMap((line) =>
    own.length > 1 && line.length <= widthMax ? [line] : wrapLine(line, widthMax),
  );
  if (lines.length <= linesMax) return lines;
  const kept = lines.slice(0, linesMax);
  const last = kept.pop() ?? '';
  const cut =
    last.length + 4 <= widthMax ? last : last.slice(0, widthMax - 3).replace(/ [^ ]*$/, '');
  return [...kept, `${cut.slice(0, widthMax - 4)} ...`];
};

/** Converts a number of lines of 100 columns into the number of lines that the same text needs on this terminal. */
export const asWide = (lines: number): number => Math.ceil((lines * COLUMNS.max) / COLUMNS_MAX);

/** The column in which a wrapped text continues if its lead takes more than a third of the line. */
export const NARROW_COLUMN = 7;

/** The column of the second line of a text whose first line begins after `lead`. */
export const columnAfter = (lead: string): number =>
  3 * lead.length > COLUMNS_MAX ? NARROW_COLUMN : lead.length;

/**
 * Wraps a text after `lead`, with a hanging indent to the end of `lead`, or a smaller one on a narrow terminal.
 * `linesMax` counts lines of a wide terminal.
 */
export const hanging = (
  lead: string,
  text: string,
  linesMax = Number.POSITIVE_INFINITY,
): string[] => {
  const column = columnAfter(lead);
  // The lead takes its room in the first line.
  const room = lead.length - column;
  const held = room > 0 && lead.trim() !== '' ? `${'-'.repeat(room - 1)} ` : '';
  return wrap(held + text, COLUMNS_MAX - column, asWide(linesMax)).map((line, index) =>
    index === 0 && held !== ''
      ? (lead + line.slice(room)).trimEnd()
      : (index === 0 ? lead.slice(0, column) : ' '.repeat(column)) + line,
  );
};

/** A named line of a report: `     saw       {ann 2}`. It is never wrapped, so a path or a command can be copied. */
export const fieldLine = (name: string, text: string): string =>
  `     ${name}`.padEnd(FIELD_COLUMN) + text;

/** Like `fieldLine`, but wrapped. */
export const field = (name: string, text: string, linesMax?: number): string[] =>
  hanging(fieldLine(name, ''), text, linesMax);

/** The last line of every output: one command. */
export const nextLine = (command: string): string => fieldLine('next', commandsHere(command));

export { counted };

/** `ann, ben and yours`. */
export const listed = (names: readonly string[]): string =>
  new Intl.ListFormat('en-GB').format(names);
