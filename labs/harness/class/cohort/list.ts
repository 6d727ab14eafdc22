/** The class list, `students.csv`: a spreadsheet with a student in each row. */
import path from 'node:path';
import { parse } from 'csv-parse/sync';
import { Fault, messageOf } from '#contracts/faults.ts';
import { readNamedText } from '#reference/operations/read-input.ts';
import { normalName } from '#labs/harness/context/class-file.ts';
import { readDue } from '../handout/due.ts';
import type { Student } from './graded.ts';

export const LIST_FILE = 'students.csv';

/** A row of the list. */
export interface Listed extends Student {
  /** When the work of this student is due, if not with that of the class: ISO 8601. */
  readonly due?: string;
}

const LIST_BYTES_MAX = 1_048_576;
const SEPARATORS = [',', ';', '\t'];
/** Of several names in one cell of the column `also`. */
const BETWEEN_NAMES = /[,;|\n]/;

interface Row {
  readonly record: readonly string[];
  readonly info: { readonly lines: number };
}

const rowsOf = (text: string): readonly Row[] => {
  const [heading = ''] = text.split(/\r|\n/, 1);
  const countIn = (separator: string): number => heading.split(separator).length;
  const [delimiter] = SEPARATORS.toSorted((left, right) => countIn(right) - countIn(left));
  const options = {
    delimiter: delimiter!,
    info: true,
    relax_column_count: true,
    skip_empty_lines: true,
  };
  return parse(text, options) as unknown as readonly Row[];
};

const studentIn = ({ record, info }: Row, columns: readonly string[]): Listed | undefined => {
  const cells = (column: string): string[] =>
    record.map((cell) => cell.trim()).filter((cell, at) => cell !== '' && columns[at] === column);
  const [name] = cells('name');
  if (record.every((cell) => cell.trim() === '')) return undefined;
  if (name === undefined) throw new Error(`line ${info.lines}: the name is missing`);
  const timeIn = (column: string): string | undefined => {
    const [cell] = cells(column);
    if (cell === undefined) return undefined;
    try {
      return readDue(cell);
    } catch (error) {
      throw new Error(`line ${info.lines}, column ${column}: ${messageOf(error)}`, {
        cause: error,
      });
    }
  };
  const also = cells('also').flatMap((cell) => cell.split(BETWEEN_NAMES));
  const [handedIn, due] = [timeIn('handedin'), timeIn('due')];
  return {
    name: name.normalize('NFC'),
    also: also.map((each) => each.trim()).filter((each) => each !== ''),
    ...(handedIn !== undefined && { handedIn }),
    ...(due !== undefined && { due }),
  };
};

const studentsIn = (text: string): readonly Listed[] => {
  const [first, ...rows] = rowsOf(text);
  const columns = (first?.record ?? []).map((each) => each.trim().toLowerCase());
  if (!columns.includes('name')) {
    throw new Error('its first line has to name the columns in English, for example: name;also');
  }
  const students = rows.flatMap((row) => studentIn(row, columns) ?? []);
  if (students.length === 0) throw new Error('it has no student below its first line');
  const names = students.map(({ name }) => normalName(name));
  const twice = students.find((_, at) => names.indexOf(names[at]!) < at);
  if (twice) throw new Error(`${twice.name} is there twice. Give each student a name of their own`);
  return students;
};

/** Throws Fault `usage` with the cause if the file is no such list. */
export const readClassList = async (file: string): Promise<readonly Listed[]> => {
  try {
    if (/\.(?:xlsx?|ods|numbers)$/i.test(file)) {
      throw new Error('it is a workbook. Save the sheet with the students as "CSV UTF-8"');
    }
    return studentsIn((await readNamedText(file, LIST_BYTES_MAX)).toString());
  } catch (error) {
    const isMissing = (error as NodeJS.ErrnoException).code === 'ENOENT';
    const reason = isMissing ? 'there is no such file' : messageOf(error);
    throw new Fault('usage', `${path.basename(file)}: ${reason}`, { cause: error });
  }
};
