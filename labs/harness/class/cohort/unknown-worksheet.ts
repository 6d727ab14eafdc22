/**
 * Recognises, by its shape, a class list that is Moodle's grading worksheet in a language that the kit does not know.
 * Such a list can still name the students, but the kit can neither read its times nor write a table that Moodle would
 * accept in its place.
 */
import { Fault } from '#contracts/faults.ts';
import { readTable, type Table } from '#reference/terminal/read-table.ts';
import type { ClassFile } from '../../context/class-file.ts';
import { isAboutPerson } from './list-columns.ts';
import { PARTICIPANT } from './owners/file-names.ts';
import { FULL_NAMES, WORKSHEETS } from './worksheet.ts';

/** The fields of a row of the class list that this file needs. */
interface Student {
  readonly isInUnknownWorksheet?: boolean;
  readonly handedIn?: string;
}

export const UNKNOWN_WORKSHEET =
  "Moodle's grading worksheet in a language that the kit does not know";
export const USE_ENGLISH =
  'Switch Moodle to English, download the worksheet again, and keep English for the upload';

/** Every worksheet has at least the identifier, the status, the grade, its maximum and a time. */
const COLUMNS_MIN = 5;
/** Matches an identifier such as `Deelnemer 123` or `参加者123`. */
const IDENTIFIER = /^(\p{L}\D*)\d+$/u;
/** Moodle writes `-` where there is no time. */
const TIME = /^-$|\d{4}.*\d[:.]\d\d/;
/** Moodle ends a status with two empty parts. */
const STATUS = /\S - +-$/;

/** The cells of a column that are not empty. */
const cellsAt = ({ rows }: Table, at: number): readonly string[] =>
  rows.map(({ cells }) => cells[at] ?? '').filter(Boolean);

/** Whether one word with a number begins each row, and a status or a column such as `Last modified (grade)` follows. */
const hasShape = (table: Table, added: readonly string[]): boolean => {
  const places = [...table.columns.keys()].filter((at) => !added.includes(table.columns[at]!));
  if (places.length < COLUMNS_MIN || isAboutPerson(table.columns[places[0]!]!)) return false;
  const identifiers = cellsAt(table, places[0]!);
  const words = new Set(identifiers.map((cell) => IDENTIFIER.exec(cell)?.[1]));
  const areDistinct = new Set(identifiers).size === identifiers.length;
  if (words.size !== 1 || words.has(undefined) || !areDistinct) return false;
  const areAll = (at: number, pattern: RegExp): boolean =>
    cellsAt(table, at).length > 0 && cellsAt(table, at).every((cell) => pattern.test(cell));
  return places.some(
    (at) => areAll(at, STATUS) || (/[(（]/.test(table.columns[at]!) && areAll(at, TIME)),
  );
};

/**
 * Whether a table is such a worksheet. One heading alone does not show the language: `Identificador` is Spanish,
 * Portuguese and Catalan, and `ID` is German and Japanese.
 *
 * @param added The headings that a teacher may add to any list, in lower case.
 */
export const isUnknownWorksheet = (table: Table, added: readonly string[]): boolean => {
  const placeOf = (heading: string): number => table.columns.indexOf(heading.toLowerCase());
  const alike = [...WORKSHEETS.entries()].filter(([, [identifier]]) =>
    cellsAt(table, placeOf(identifier)).some((cell) => PARTICIPANT.exec(cell)?.[1]),
  );
  if (alike.length === 0) return hasShape(table, added);
  return !alike.some(([at, [, grade]]) => placeOf(grade) >= 0 || placeOf(FULL_NAMES[at]!) >= 0);
};

/**
 * Works like `isUnknownWorksheet`, for a text in which the kit knows no heading. Its first line is taken as the
 * heading.
 */
export const readsAsUnknownWorksheet = (text: string): boolean => {
  const [first = ''] = /[^\s",;][^\r\n\t",;]*/.exec(text) ?? [];
  try {
    const table = readTable(text, { needed: [first.trim().toLowerCase()], isRow: () => false });
    return table !== undefined && isUnknownWorksheet(table, []);
  } catch {
    return false;
  }
};

const isUnknown = (list: readonly Student[] | undefined): list is readonly Student[] =>
  list?.some(({ isInUnknownWorksheet }) => isInUnknownWorksheet) ?? false;

const refusal = (result: string): Fault =>
  new Fault('usage', `the list is ${UNKNOWN_WORKSHEET}, so ${result}. ${USE_ENGLISH}`);

/** Throws Fault `usage` if the list is such a worksheet. */
export const checkUploadPossible = (list: readonly Student[]): void => {
  if (isUnknown(list)) throw refusal('the kit cannot write moodle.csv');
};

/** Throws Fault `usage` if a penalty depends on the times in such a worksheet, because the teacher has added none. */
export const checkTimesReadable = (
  list: readonly Student[] | undefined,
  classFile: ClassFile | undefined,
): void => {
  if (isUnknown(list) && classFile?.penalty && !list.some(({ handedIn }) => handedIn))
    throw refusal('the kit cannot read which work is late');
};

/** Describes the data of such a list that the kit does not use. Returns false for any other list. */
export const unreadWorksheetText = (list: readonly Student[] | undefined): string | false =>
  isUnknown(list) &&
  `what the list says about late work, drafts and extensions, because it is ${UNKNOWN_WORKSHEET}. ${USE_ENGLISH}.`;
