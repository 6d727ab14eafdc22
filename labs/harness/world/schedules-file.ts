/**
 * Reads and extends `schedules.txt`, the file with the learner's own test schedules, one on each line. Each simulated
 * world supplies the parser for its kind of line.
 */
import type { OwnInputs } from '#checkpoint';
import { Fault } from '#contracts/faults.ts';

export const SCHEDULES_FILE = 'schedules.txt';

const SCHEDULES_MAX = 50;

/**
 * Returns a line without its comment. A line that was copied from a failure may begin with the label `input`, which is
 * removed too.
 */
export const contentOf = (line: string): string =>
  line.replace(/#.*/, '').replace(/^\s*input\s/i, '');

const isBlank = (row: string): boolean => /^\s*(?:#|$)/.test(row);

/** Returns the parts between the commas. */
export const wordsIn = (text: string): string[] =>
  text
    .split(',')
    .map((each) => each.trim().replaceAll(/\s+/g, ' '))
    .filter((each) => each !== '');

/** Returns why a schedule is too long, or undefined if its steps and the sum of its waits are within these limits. */
export const whyTooLong = (
  steps: readonly string[],
  stepsMax: number,
  secondsMax: number,
): string | undefined => {
  if (steps.length > stepsMax) return `it has ${steps.length} steps; ${stepsMax} are the most`;
  const sum = steps.reduce((all, step) => all + Number(/^wait (.*)/.exec(step)?.[1] ?? 0), 0);
  const seconds = Number(sum.toFixed(3));
  return seconds > secondsMax
    ? `it waits for ${seconds} s; ${secondsMax} s are the most`
    : undefined;
};

/** A terminal wraps the longest `input` into fewer rows than this. */
const ROWS_MAX = 300;

/** The row at `first` with those that seem to continue it: they are indented further, or follow a comma. */
const wrappedAt = (rows: readonly string[], first: number): readonly string[] => {
  const near = rows.slice(first, first + ROWS_MAX);
  const indent = near[0]!.search(/\S/);
  const end = near.findIndex((row, place) => {
    if (place === 0) return false;
    const followsComma = near[place - 1]!.trimEnd().endsWith(',') && !row.includes(':');
    return isBlank(row) || !(followsComma || row.search(/\S/) > indent);
  });
  return end < 0 ? near : near.slice(0, end);
};

/** Reads a whole file. `readLine` gives a schedule, or why the line has none. */
export const fileReader =
  <Line extends object>(
    readLine: (line: string) => Line | string,
    inputsOf: (lines: readonly Line[]) => readonly unknown[],
  ): OwnInputs['read'] =>
  (text) => {
    const lines: Line[] = [];
    const rows = text.split('\n');
    for (let index = 0; index < rows.length; index++) {
      if (isBlank(rows[index]!)) continue;
      if (lines.length === SCHEDULES_MAX)
        return { line: index + 1, reason: `only ${SCHEDULES_MAX} are played` };
      const wrapped = wrappedAt(rows, index);
      let read = readLine(wrapped.map(contentOf).join(' '));
      // Rows that make no schedule together are read one by one.
      if (typeof read === 'string') read = readLine(rows[index]!);
      else index += wrapped.length - 1;
      if (typeof read === 'string') return { line: index + 1, reason: read };
      lines.push(read);
    }
    return { inputs: inputsOf(lines) };
  };

/**
 * Returns the text of the file with this line below the others, unless the file has it already.
 *
 * @throws Fault `usage` if the file could be read without the line, and cannot with it. Then no schedule would be
 * played.
 */
export const withLine = (text: string, line: string, { file, read }: OwnInputs): string => {
  if (text.split('\n').includes(line)) return text;
  const next = `${text}${text === '' || text.endsWith('\n') ? '' : '\n'}${line}\n`;
  const found = read(next);
  if ('reason' in found && !('reason' in read(text)))
    throw new Fault('usage', `${file} cannot take this schedule: ${found.reason}`);
  return next;
};

/**
 * Writes a line as the numbers of a replay token: one for each of these pieces in it, and one for each other character.
 */
export const inPieces = (
  pieces: readonly string[],
): { write(line: string): number[]; read(numbers: readonly number[]): string } => ({
  write(line) {
    const numbers = [];
    for (let at = 0; at < line.length;) {
      const place = pieces.findIndex((piece) => line.startsWith(piece, at));
      numbers.push(place < 0 ? pieces.length + line.charCodeAt(at) : place);
      at += pieces[place]?.length ?? 1;
    }
    return numbers;
  },
  read: (numbers) =>
    numbers.map((each) => pieces[each] ?? String.fromCharCode(each - pieces.length)).join(''),
});
