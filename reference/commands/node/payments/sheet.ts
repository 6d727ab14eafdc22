/**
 * The CSV output of `node balances` and `node history`: its options, and printing the table or writing it to a file.
 */
import { Fault } from '#contracts/faults.ts';
import { accepted } from '#contracts/outcome.ts';
import { checkOutput, writeOutput } from '#reference/host/output-file.ts';
import { lossRows } from '#reference/operations/shared/loss.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { replacedLinesOf } from '#reference/terminal/replaced.ts';
import { counted } from '#reference/terminal/text.ts';
import { MARK, sheetOf, tableKind, type Cell } from '#reference/terminal/sheet.ts';
import type { ParsedArgs, OptionSpec } from '#reference/terminal/words.ts';
import { notedLoss } from '../noted-loss.ts';
import { show } from '../subcommand.ts';

export const sheetWords: OptionSpec = {
  csv: { summary: 'prints CSV, for a spreadsheet' },
  semicolon: { summary: 'prints CSV with ";" and 10,50, as in German or French' },
  file: { value: 'FILE', summary: 'writes the CSV to this file' },
};

/** Whether CSV was asked for. Throws Fault `usage` if JSON was too, or if the named file holds something else. */
export const wantsSheet = ({ values }: ParsedArgs, headings: readonly string[]): boolean => {
  const word = Object.keys(sheetWords).find((each) => values.has(each));
  if (word !== undefined && values.has('json')) {
    throw new Fault('usage', `"${word}" and "json" are two forms of one answer: type one of them`);
  }
  const file = values.get('file');
  if (file !== undefined) checkOutput(file, tableKind(headings));
  return word !== undefined;
};

/** `npm run` prints two lines of its own first, which belong to no table. */
const isBehindNpm = (): boolean =>
  process.env['npm_lifecycle_event'] === 'node' &&
  process.env['npm_config_loglevel'] !== 'silent' &&
  !process.stdout.isTTY;

/** Prints a table, or writes it to the file that was typed; gives the exit code. */
export const showSheet = (
  args: ParsedArgs,
  headings: readonly string[],
  rows: readonly (readonly Cell[])[],
): number => {
  const text = sheetOf(
    [headings, ...rows, ...lossRows(headings, notedLoss())],
    args.values.has('semicolon'),
  );
  const file = args.values.get('file');
  if (file === undefined) {
    process.stdout.write(process.stdout.isTTY ? text : MARK + text);
    if (isBehindNpm()) {
      process.stderr.write(
        'The output begins with lines of npm, which belong to no table: type "npm run -s node" instead, or add "file table.csv"\n',
      );
    }
    return EXIT.ok;
  }
  const replaced = writeOutput(file, tableKind(headings), MARK + text);
  return show(accepted({ file, rows: rows.length, replaced }), args, (written) => [
    `${counted(written.rows, 'row', 'rows')} to ${written.file}`,
    ...replacedLinesOf(written),
  ]);
};
