/**
 * Recognises the columns in a class list that a learning platform has exported, and reads a student's data from them.
 */
import {
  type Cells,
  lateStatusIn,
  worksheetColumns,
  type WorksheetRow,
  WORKSHEETS,
} from './worksheet.ts';

/** The data that a platform exports about a student. */
export interface Exported {
  readonly fullName?: string;
  readonly login?: string;
  readonly email?: string;
  /** The number that the school gave to the student. */
  readonly idNumber?: string;
  readonly worksheet?: WorksheetRow;
  readonly canvas?: { readonly id: string; readonly section: string };
  /** The platform's words for late work: `2 hours 5 mins late`. */
  readonly late?: string;
  /** The cells of a gradebook in the columns that are named after labs. */
  readonly grades?: readonly (readonly [title: string, grade: string])[];
}

/** The headings that platforms use for each field, in lower case. */
// prettier-ignore
const HEADINGS = {
  login: ['github_username', 'sis login id', 'username', 'user name', 'login', 'benutzername', 'anmeldename'],
  email: ['email address', 'email', 'e-mail', 'e-mail address', 'e-mail-adresse', 'adresse de courriel', 'dirección de correo', 'dirección de correo electrónico', 'indirizzo email'],
  idNumber: ['id number', 'id-nummer', 'sis user id', 'student id', 'sid', 'matrikelnummer', 'roster_identifier'],
  fullName: ['full name', 'student', 'vollständiger name', 'nom complet', 'nombre completo', 'nome completo'],
  firstName: ['first name', 'firstname', 'first_name', 'vorname', 'prénom', 'nombre', 'nome'],
  lastName: ['last name', 'lastname', 'last_name', 'surname', 'nachname', 'nom de famille', 'nom', 'apellidos', 'cognome'],
} as const;

/** Whether a heading in lower case is that of a name, a login, an address or a school's number. */
export const isAboutPerson = (column: string): boolean =>
  Object.values<readonly string[]>(HEADINGS).flat().includes(column);

/** Whether a column holds the grades of a lab: `Lab 02 (4711)` in Canvas, or `Assignment: Lab 02 (Real)` in Moodle. */
const isOfLab = (column: string, isCanvas: boolean): boolean =>
  /\blabs?\W*\d/.test(column) && (isCanvas || column.endsWith('(real)'));

/** A table is a platform's export if its heading has all columns of one of these lists. */
export const EXPORTS: readonly (readonly string[])[] = [
  ['student', 'id'],
  ...WORKSHEETS.map((headings) => headings.slice(0, 2).map((each) => each.toLowerCase())),
  ...[...HEADINGS.login, ...HEADINGS.email, ...HEADINGS.firstName, 'full name'].map((one) => [one]),
];

/** Reads how late the work is from Moodle's status, or from the columns of Gradescope and Classroom 50. */
const latenessIn = (cells: Cells): string | undefined => {
  const duration = cells.get('lateness (h:m:s)') ?? '';
  if (/[1-9]/.test(duration)) return `${duration} late`;
  if (/^true$/i.test(cells.get('late') ?? '')) return 'late';
  return lateStatusIn(cells);
};

/**
 * Reads a student's data from a row. Returns undefined for the rows that Canvas and Google Classroom add for points,
 * dates and test students.
 */
export const exportedIn = (
  cells: Cells,
  worksheet: WorksheetRow | undefined,
): Exported | undefined => {
  const cell = (role: keyof typeof HEADINGS): string | undefined =>
    HEADINGS[role].map((column) => cells.get(column)).find(Boolean);
  const [firstName, login, email] = [cell('firstName'), cell('login'), cell('email')];
  const lastName = cell('lastName') ?? (cells.has('vorname') ? cells.get('name') : undefined);
  const fullName = cell('fullName') ?? [firstName, lastName].join(' ').trim();
  const isCanvas =
    cells.has('sis login id') ||
    (cells.has('student') && (cells.has('section') || !cells.has('name')));
  const id = isCanvas ? cells.get('id')?.replace(/\.0$/, '') : undefined;
  if (id === '' || (id && /^(?:Student, Test|Test Student)$/.test(fullName))) return undefined;
  const idNumber =
    cell('idNumber') ?? (cells.has('github_username') ? cells.get('identifier') : undefined);
  const keys = [login, email, idNumber, id, worksheet, firstName, cell('fullName')];
  const late = latenessIn(cells);
  const grades = [...cells].filter(([column]) => isOfLab(column, isCanvas));
  if (!keys.some(Boolean)) return undefined;
  return {
    ...(fullName && { fullName }),
    ...(login && { login }),
    ...(email && { email }),
    ...(idNumber && { idNumber }),
    ...(worksheet && { worksheet }),
    ...(id && { canvas: { id, section: cells.get('section') ?? '' } }),
    ...(late && { late }),
    ...(grades.length > 0 && { grades }),
  };
};

/** Matches the columns that Canvas writes for each assignment, and for their sums. */
const OF_CANVAS = /^(?:id|section|lab[ \d]+)$|\(\d+\)$|(?:current|final) (?:score|points|grade)$/;

/** Returns the columns that the kit reads in a student's row, or that are clearly the platform's own. */
export const knownColumns = (
  columns: readonly string[],
  { worksheet, canvas }: Exported,
): readonly string[] => [
  ...Object.values(HEADINGS).flat(),
  'lateness (h:m:s)',
  ...(columns.includes('github_username') ? ['identifier', 'github_id'] : []),
  ...(worksheet ? worksheetColumns(columns, worksheet) : []),
  ...columns.filter(
    (column) => (canvas && OF_CANVAS.test(column)) || (!worksheet && isOfLab(column, false)),
  ),
];
