/**
 * Reads the class list for `npm run grade cohort`: a table with a student in each row, which a teacher wrote or a
 * platform exported.
 */
import path from 'node:path';
import { parse } from 'csv-parse/sync';
import { Fault, messageOf } from '#contracts/faults.ts';
import { normalName } from '#labs/harness/context/class-file.ts';
import { readNamedText } from '#reference/terminal/read-input.ts';
import {
  cellOf,
  readTable,
  readTableText,
  type Row,
  type Table,
  type TableKind,
} from '#reference/terminal/read-table.ts';
import { readDue } from '../handout/due.ts';
import { type Exported, exportedIn, EXPORTS, knownColumns } from './list-columns.ts';
import { savedDay } from './saved-day.ts';
import {
  isUnknownWorksheet,
  readsAsUnknownWorksheet,
  UNKNOWN_WORKSHEET,
  USE_ENGLISH,
} from './unknown-worksheet.ts';
import { identityIn, worksheetIn } from './worksheet.ts';

export const LIST_FILE = 'students.csv';

/** A row of the list. */
export interface Listed extends Exported {
  /** The student's name, which is unique in the class. */
  readonly name: string;
  /** E-mail addresses, logins, numbers or names of files: how platforms call this student. */
  readonly also: readonly string[];
  /** Whether it is unknown which name the student was told to type, as under anonymous marking. */
  readonly isNameUnknown?: boolean;
  /**
   * Whether the list is Moodle's worksheet in a language that the kit does not know, so that only the names are read.
   */
  readonly isInUnknownWorksheet?: boolean;
  /** When the platform received the work, in ISO 8601. It has an offset only if the list gives one. */
  readonly handedIn?: string;
  /** This student's own deadline in the same form, if it differs from that of the class. */
  readonly due?: string;
}

/** The columns that a teacher may add to any list. */
export const OWN_COLUMNS = ['name', 'also', 'handedIn', 'due'];
const OWN_IN_LOWER_CASE = OWN_COLUMNS.map((each) => each.toLowerCase());

/** The separator between several names in one cell of the column `also`. */
export const BETWEEN_NAMES = /[,;|\n]/;
const NAME_LENGTH_MAX = 255;
const XLS_BYTES_MAX = 4_194_304;

/**
 * Returns the student of a row, or none if an export uses the row for something else.
 *
 * @param areNamesTyped Whether the column `name` has the names that students typed. In an export it has full names.
 */
const studentIn = (
  row: Row,
  { columns, separator }: Table,
  areNamesTyped: boolean,
  isInUnknownWorksheet: boolean,
): readonly Listed[] => {
  const { line } = row;
  const all = row.cells.map((cell) => cell.normalize('NFC'));
  const cells = (column: string): string[] =>
    all.filter((cell, at) => cell !== '' && columns[at] === column);
  const timeIn = (column: string): string | undefined => {
    const [cell] = cells(column);
    if (cell === undefined) return undefined;
    try {
      return readDue(savedDay(cell));
    } catch (error) {
      throw new Error(`line ${line}, column ${column}: ${messageOf(error)}`, {
        cause: error,
      });
    }
  };
  // Three spaces after a comment show that it has formatting in Moodle. A spreadsheet saves them without quotes, so the
  // cell is parsed again without trimming.
  const untrimmed = (column: string): string => {
    const at = columns.indexOf(column);
    const options = { delimiter: separator, relax_quotes: true, relax_column_count: true };
    const [cell = '', raw = ''] = [row.cells[at], parse(row.text, options)[0]?.[at]];
    return raw.includes('   ') && raw.trim() === cell ? raw : cell;
  };
  const byColumn = new Map(columns.map((column, at) => [column, all[at] ?? '']));
  const exported = exportedIn(
    byColumn,
    isInUnknownWorksheet ? identityIn(byColumn) : worksheetIn(byColumn, untrimmed),
  );
  const [named] = cells('name');
  const [typed, full] = areNamesTyped ? [named] : [undefined, named];
  const { login, email, fullName = full, idNumber, worksheet, canvas } = exported ?? {};
  const known = typed ?? login ?? email ?? fullName ?? idNumber;
  const name = known ?? worksheet?.identifier ?? canvas?.id;
  const also = cells('also').flatMap((cell) => cell.split(BETWEEN_NAMES));
  if (name === undefined) {
    const isExport = EXPORTS.some((needed) => needed.every((column) => columns.includes(column)));
    if (isExport && also.length === 0) return [];
    throw new Error(`line ${line}: the name is missing`);
  }
  const names = [name, login, email, fullName, idNumber, ...also];
  if (names.some((each = '') => each.length > NAME_LENGTH_MAX)) {
    throw new Error(`line ${line}: a name has more than ${NAME_LENGTH_MAX} letters`);
  }
  const [handedIn, due] = [timeIn('handedin'), timeIn('due')];
  const student = {
    ...exported,
    name,
    also: also.map((each) => each.trim()).filter((each) => each !== ''),
    ...(fullName !== undefined && { fullName }),
    ...(known === undefined && { isNameUnknown: true }),
    ...(isInUnknownWorksheet && { isInUnknownWorksheet }),
    ...(handedIn !== undefined && { handedIn }),
    ...(due !== undefined && { due }),
  };
  return [student];
};

const KINDS: readonly TableKind[] = [
  { needed: ['name'], isRow: (cell) => cell('name') !== '' && cell('also').includes('@') },
  ...EXPORTS.map((needed): TableKind => ({
    needed,
    isRow: (cell) => /^\S+@\S+$|^Participant \d+$/.test(cell(needed[0]!)),
  })),
];

const tableIn = (text: string): Table => {
  for (const kind of KINDS) {
    const table = readTable(text, kind);
    if (table) return table;
  }
  if (readsAsUnknownWorksheet(text)) throw new Error(`it is ${UNKNOWN_WORKSHEET}. ${USE_ENGLISH}`);
  throw new Error(
    'a heading has to name the columns in English, for example: name;also. If a platform exported the list, switch the platform to English, and export it again',
  );
};

const repeatedIn = (names: readonly string[]): ReadonlySet<string> => {
  const groups = Map.groupBy(names.filter(Boolean), (name) => normalName(name));
  return new Set([...groups.values()].filter((same) => same.length > 1).flat());
};

const studentsIn = (table: Table): readonly Listed[] => {
  const isOfGitHub = ['identifier', 'github_id'].every((each) => table.columns.includes(each));
  const repeated = repeatedIn(table.rows.map(({ cells }) => cellOf(table, cells, 'name')));
  const isUnknown = isUnknownWorksheet(table, OWN_IN_LOWER_CASE);
  const rows = table.rows.flatMap((row) =>
    studentIn(
      row,
      table,
      !isOfGitHub && !repeated.has(cellOf(table, row.cells, 'name')),
      isUnknown,
    ),
  );
  if (rows.length === 0) throw new Error('it has no student below its heading');
  const namesakes = repeatedIn(rows.map(({ name }) => name));
  const students = rows.map((student) => {
    const { name, worksheet, canvas, idNumber } = student;
    const number = worksheet?.number ?? canvas?.id ?? idNumber;
    return namesakes.has(name) && number ? { ...student, name: `${name} (${number})` } : student;
  });
  const twice = [...repeatedIn(students.map(({ name }) => name))].at(-1);
  if (twice === undefined) return students;
  throw new Error(`${twice} is there twice. Give each student a name of their own`);
};

const unreadIn = ({ columns, rows }: Table, [first]: readonly Listed[]): readonly string[] => {
  const known = [...OWN_IN_LOWER_CASE, ...knownColumns(columns, first!)];
  const isRead = (column: string, cell = ''): boolean =>
    cell === '' || known.includes(column) || (column === 'late' && /^(?:true|false)$/i.test(cell));
  return columns.filter((column, at) => rows.some(({ cells }) => !isRead(column, cells[at])));
};

/** Reads the text of a list. Blackboard gives its tab-separated text files the extension `.xls`. */
const textOf = (file: string): Promise<string> =>
  /\.xls$/i.test(file)
    ? readNamedText(file, XLS_BYTES_MAX).then(String, () => readTableText(file))
    : readTableText(file);

/**
 * Reads a class list. Throws Fault `usage` with the cause if the file is not a valid list.
 *
 * @param onUnread Is called with the heading, in lower case, of each column that has content and no effect.
 */
export const readClassList = async (
  file: string,
  onUnread?: (column: string) => void,
): Promise<readonly Listed[]> => {
  try {
    const table = tableIn(await textOf(file));
    const students = studentsIn(table);
    for (const column of unreadIn(table, students)) onUnread?.(column);
    return students;
  } catch (error) {
    throw new Fault('usage', `${path.basename(file)}: ${messageOf(error)}`, { cause: error });
  }
};
