/**
 * Reads a table that a person has typed, or saved from a spreadsheet: payments, members, a class list.
 *
 * The heading is the first line that names the needed columns, and its separator holds for the whole file. Lines above
 * it are a title. If a row could get lost, or its cells could move to other columns, the table is refused.
 */
import { CsvError, parse } from 'csv-parse/sync';
import { asTyped } from '#reference/layers/shared/names/as-typed.ts';
import { printWarning } from './print.ts';
import { someOf, UNSEEN, visible } from './printable.ts';
import { readNamedText } from './read-input.ts';

const BYTES_MAX = 4_194_304;
const ROWS_MAX = 10_000;
const COLUMNS_MAX = 1_000;
/** The heading must be within this many lines from the top. Empty lines do not count. */
const TITLE_LINES_MAX = 20;
const SEPARATORS = [',', ';', '\t'] as const;

export interface Row {
  /** The line of the file at which the row begins. */
  readonly line: number;
  /** One cell for each column, without the spaces around it. */
  readonly cells: readonly string[];
  /** The row exactly as it is in the file. */
  readonly text: string;
  /**
   * The lines inside the row's quoted cells that look like rows, split into cells. They suggest an unclosed quotation
   * mark.
   */
  readonly inner: readonly (readonly string[])[];
}

export interface Heading {
  readonly line: number;
  readonly separator: string;
  /** The names of the columns, in lower case; '' for a column without a name. */
  readonly columns: readonly string[];
}

export interface Table extends Heading {
  /** The words above the heading. */
  readonly title: string;
  /** The rows that are not empty. */
  readonly rows: readonly Row[];
}

/** A kind of table. */
export interface TableKind {
  readonly needed: readonly string[];
  /** Tells a row from a title, or from the second line of a long cell. */
  readonly isRow: (cellOf: (column: string) => string) => boolean;
  /**
   * If true, the caller judges `inner`, because `isRow` also accepts ordinary text. Otherwise a row with `inner` lines
   * is refused.
   */
  readonly keepsInner?: boolean;
}

type Parsed = Omit<Row, 'inner'>;

/** The text of a file with a table. Rejects with the cause, in words that can follow the name of the file. */
export const readTableText = async (file: string): Promise<string> => {
  if (/\.(?:xlsx?|ods|numbers)$/i.test(file)) {
    throw new Error('it is a workbook. Save the sheet as "CSV UTF-8"');
  }
  return readNamedText(file, BYTES_MAX).then(String);
};

const BLANK = new RegExp(`\\s|${UNSEEN.source}`, 'u');

const trimmed = (cell: string): string => {
  let [start, end] = [0, cell.length];
  while (start < end && BLANK.test(cell[start]!)) start += 1;
  while (start < end && BLANK.test(cell[end - 1]!)) end -= 1;
  return cell.slice(start, end);
};

/** The cells of one line that may be no row at all, so its quotation marks need not be in pairs. */
const roughCells = (line: string, separator: string): string[] =>
  line
    .replace(/"[^"]*"/g, (quoted) => quoted.replaceAll(separator, ' '))
    .split(separator)
    .map((cell) => trimmed(cell.replaceAll('"', '')));

const linesOf = (text: string): readonly string[] => text.split(/\r\n|\r|\n/);

const findHeading = (lines: readonly string[], { needed }: TableKind): Heading | undefined => {
  const columnOf = (cell: string): string =>
    needed.find((column) => [column, `${column}s`].includes(cell)) ?? cell;
  let tried = 0;
  for (const [index, text] of lines.entries()) {
    if (/^[\s,;]*$/.test(text)) continue;
    if (++tried > TITLE_LINES_MAX) break;
    const [heading] = SEPARATORS.map((separator) => ({
      line: index + 1,
      separator,
      columns: roughCells(text.toLowerCase().replaceAll('\n', ' '), separator).map(columnOf),
    }))
      .filter(({ columns }) => needed.every((column) => columns.includes(column)))
      .toSorted((left, right) => right.columns.length - left.columns.length);
    if (heading) return heading;
  }
  return undefined;
};

/**
 * Joins the lines of a heading that has a line break in a quoted cell. Empty lines are left behind, so line numbers do
 * not change.
 */
const withWholeHeading = (lines: readonly string[], kind: TableKind): readonly string[] => {
  const isOpen = (text: string): boolean => text.split('"').length % 2 === 0;
  const found = findHeading(lines, kind)?.line ?? TITLE_LINES_MAX;
  for (const [first, line] of lines.slice(0, found).entries()) {
    if (!isOpen(line)) continue;
    const next = lines.slice(first + 1, first + TITLE_LINES_MAX);
    const more = next.slice(
      0,
      next.findIndex((_, at) => !isOpen([line, ...next.slice(0, at + 1)].join(''))) + 1,
    );
    const whole = [line, ...more].join('\n');
    const heading = findHeading([whole], kind);
    const isRow = (text: string): boolean =>
      kind.isRow((column) => cellOf(heading!, roughCells(text, heading!.separator), column));
    if (heading && !more.some(isRow)) {
      return lines.toSpliced(first, more.length + 1, whole, ...more.map(() => ''));
    }
  }
  return lines;
};

/** The cell of a row in this column; '' if the table has no such column. */
export const cellOf = ({ columns }: Heading, cells: readonly string[], column: string): string =>
  cells[columns.indexOf(column)] ?? '';

/** Splits the lines below the heading into cells. */
const parseRows = (lines: readonly string[], heading: Heading): readonly Parsed[] => {
  const rows: Parsed[] = [];
  /** The last line that was read. */
  let end = heading.line;
  const keep = (record: readonly string[], linesRead: number): void => {
    end = heading.line + linesRead;
    const line = end - record.join('').split('\n').length + 1;
    const cells = record.map(trimmed);
    if (cells.every((cell) => cell === '')) return;
    if (rows.push({ line, cells, text: lines.slice(line - 1, end).join('\n') }) <= ROWS_MAX) return;
    throw new Error(`it has more than ${ROWS_MAX} lines: split it`);
  };
  try {
    parse(lines.slice(heading.line).join('\n'), {
      delimiter: heading.separator,
      relax_column_count: true,
      relax_quotes: true,
      skip_empty_lines: true,
      trim: true,
      on_record: (record, { lines: linesRead }) => {
        keep(record, linesRead);
        return null;
      },
    });
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    const line = lines.findIndex((text, index) => index >= end && text.includes('"')) + 1;
    throw new Error(
      `line ${line}: a quotation mark is out of place. Put the whole cell between two, and double those inside: "5"" nails"`,
      { cause: error },
    );
  }
  return rows;
};

/** Whether a row is the heading again, as in tables that were joined. Throws if it has other columns. */
const repeats = (heading: Heading, { line, text }: Parsed, kind: TableKind): boolean => {
  const lower = text.toLowerCase();
  const isPossible = kind.needed.every((column) => lower.includes(column));
  const other = isPossible ? findHeading([text], kind) : undefined;
  if (other === undefined) return false;
  const named = ({ columns, separator }: Heading): string =>
    columns.slice(0, columns.findLastIndex((column) => column !== '') + 1).join(separator);
  if (named(other) === named(heading)) return true;
  throw new Error(
    `line ${line} is a second heading, with other columns or separators than line ${heading.line}. Give each table a file of its own, or the same columns`,
  );
};

/** What stands above the heading, without the separators and quotation marks that a spreadsheet adds. */
const titleOf = (lines: readonly string[]): string =>
  visible(lines.join(' ').replace(/\bsep=|[,;"]/gi, ' '));

/** The table in a text; undefined if no line names the needed columns. Throws an Error that names the line. */
export const readTable = (text: string, kind: TableKind): Table | undefined => {
  // Text that is copied from a page or a chat may have a Markdown code fence around it.
  const unfenced = linesOf(text).map((line) => (/^```\w*$/.test(line) ? '' : line));
  const lines = withWholeHeading(unfenced, kind);
  const heading = findHeading(lines, kind);
  if (heading === undefined) return undefined;
  const { columns, separator } = heading;
  if (columns.length > COLUMNS_MAX) {
    throw new Error(`line ${heading.line} has more than ${COLUMNS_MAX} columns`);
  }
  const split = (line: string): readonly string[] => roughCells(line, separator);
  const isRow = (cells: readonly string[]): boolean =>
    kind.isRow((column) => cellOf(heading, cells, column));
  const innerOf = ({ cells, text: whole }: Parsed): Row['inner'] => {
    if (!whole.includes('\n')) return [];
    const inCells = cells.flatMap((cell) => linesOf(cell).slice(1).map(split)).filter(isRow);
    // Two stray quotation marks in one column join two rows, and the cell between them has a half of each.
    const joined = linesOf(whole).map(split).filter(isRow);
    const at = columns.indexOf(kind.needed[0]!);
    const own = joined.findIndex((each) => each[at] === cells[at]);
    return own === -1 ? inCells : [...inCells, ...joined.toSpliced(own, 1)];
  };
  const twice = kind.needed.find((each) => columns.indexOf(each) < columns.lastIndexOf(each));
  if (twice !== undefined) throw new Error(`line ${heading.line} names "${twice}" twice`);
  // A spreadsheet may have sorted the heading like a row.
  const above = lines.slice(0, heading.line - 1);
  const sorted = above.map(split).findIndex(isRow);
  if (sorted !== -1) {
    throw new Error(
      `line ${sorted + 1} stands above the heading, which is in line ${heading.line}: move it below, or delete it`,
    );
  }
  const rows = parseRows(lines, heading)
    .filter((row) => !repeats(heading, row, kind))
    .map((row) => ({ ...row, inner: innerOf(row) }));
  for (const { line, cells, inner } of rows) {
    if (inner.length > 0 && !kind.keepsInner) {
      throw new Error(
        `line ${line}: a quotation mark is not closed, so one cell holds the next lines`,
      );
    }
    const stray = cells.slice(columns.length).find((cell) => cell !== '');
    if (stray !== undefined) {
      throw new Error(
        `line ${line}: ${asTyped(stray)} is behind the last column. If a cell has ${asTyped(separator)} in it, put the cell between quotation marks`,
      );
    }
  }
  return { ...heading, title: titleOf(above), rows };
};

/** Tells a person which columns of a table have no effect. */
export const warnOfUnread = (columns: readonly string[]): void => {
  if (columns.length === 0) return;
  printWarning(`these columns are not read: ${someOf([...new Set(columns)].map(asTyped))}`);
};
