/**
 * Parses a row of Moodle's grading worksheet, which `npm run grade` accepts as a class list. The worksheet may be in
 * English, German, French, Spanish or Italian.
 */
import { PARTICIPANT } from './owners/file-names.ts';

/** The cells of a row by their headings in lower case. */
export type Cells = ReadonlyMap<string, string>;

/** The headings that Moodle's upload reads. It knows them only in the teacher's language. */
type Headings = readonly [identifier: string, grade: string, modified: string, comment: string];

/** A student's row. */
export interface WorksheetRow {
  readonly headings: Headings;
  /** The student's identifier, such as `Participant 123`. */
  readonly identifier: string;
  /** The number in the identifier, such as `123`. Moodle gives a student a different number in each assignment. */
  readonly number: string;
  /** The student's group. It is missing unless students hand in as groups. */
  readonly group?: string;
  /** The first part of the status, in Moodle's words. */
  readonly status: string;
  /** The meaning of `status`. It is missing if the kit does not know Moodle's words. */
  readonly state?: keyof typeof STATES;
  /** The part of the status that reports an extension, such as `Extension granted until: ...`. */
  readonly extension?: string;
  /** Whether nothing is handed in, and the deadline has passed. */
  readonly isOverdue: boolean;
  /** When the submission was last changed, in Moodle's words. */
  readonly submitted: string;
  readonly grade: string;
  readonly gradeMax: string;
  /** When the grade was last changed. */
  readonly modified: string;
  /** Whether Moodle accepts no grade, because the gradebook has locked or overridden it. */
  readonly isLocked: boolean;
  /** The feedback comment, with the spaces around it. It is missing if the assignment has no comments. */
  readonly comment?: string;
}

const LANGUAGES = ['en', 'de', 'fr', 'es', 'it'];

// prettier-ignore
export const WORKSHEETS: readonly Headings[] = [
  ['Identifier', 'Grade', 'Last modified (grade)', 'Feedback comments'],
  ['ID', 'Bewertung', 'Zuletzt geändert (Bewertung)', 'Feedback als Kommentar'],
  ['Identifiant', 'Note', 'Dernière modification (note)', 'Feedback par commentaires'],
  ['Identificador', 'Calificación', 'Última modificación (calificación)', 'Comentarios de retroalimentación'],
  ['Identificativo', 'Valutazione', 'Ultima modifica (valutazione)', 'Commenti'],
];

/** The heading of the students' names in each of these worksheets. */
export const FULL_NAMES: readonly string[] = [
  'Full name',
  'Vollständiger Name',
  'Nom complet',
  'Nombre completo',
  'Nome completo',
];

/** The other columns that are read. In place of the maximum grade, a worksheet can have a scale of words. */
const COLUMNS = {
  status: /^(?:e?status|statut|estado|stato)$/,
  group: /^(?:groupe?|gruppe|grupp?o)$/,
  gradeMax: /\bm[aá](?:x|ss)im|^(?:scale|bestwertung|e?s[ck]ala|barème)$/,
  canChange: /can be changed|kann geändert|peut être modifiée|puede.* cambia|può essere cambiata/,
  submitted: /\((?:submission|abgabe|travail remis|entrega|consegna)\)$/,
};

const STATES = {
  submitted: /^(?:submitted|zur bewertung abgegeben|remis|enviado|consegnato)/i,
  draft: /^(?:draft|entwurf|brouillon|borrador|bozza)/i,
  reopened: /^(?:reopened|erneut geöffnet|rouvert|reabierto|riaperto)/i,
  none: /^(?:no submission|keine abgabe|non remis|pas de travail|no entregado|sin e|nessuna)/i,
};
const LATE = /\blate\b|spät|r[ei]tard|tarde|después/i;
const OVERDUE = /overdue|überschritten|est en retard|retrasada|in ritardo da/i;
const EXTENSION = /extensi[oó]n|verlänger|prolongation|ampliado|proroga/i;

const columnIn = (columns: Iterable<string>, pattern: RegExp): string | undefined =>
  [...columns].find((column) => pattern.test(column));

/** The columns that the kit reads in a worksheet with these `columns`, as headings in lower case. */
export const worksheetColumns = (
  columns: readonly string[],
  { headings }: WorksheetRow,
): readonly string[] => [
  ...headings.map((heading) => heading.toLowerCase()),
  ...Object.values(COLUMNS).flatMap((pattern) => columnIn(columns, pattern) ?? []),
];

const statusIn = (cells: Cells): readonly string[] =>
  (cells.get(columnIn(cells.keys(), COLUMNS.status) ?? 'status') ?? '').split(/ +-(?: +|$)/);

/** The part of a status that says how late the work was. */
export const lateStatusIn = (cells: Cells): string | undefined =>
  statusIn(cells).find((part) => LATE.test(part) && !OVERDUE.test(part));

const UNITS: readonly (readonly [word: RegExp, minutes: number])[] = [
  [/^(?:year|jahr|a[nñ])/i, 525_600],
  [/^(?:day|tag|jour|día|giorn)/i, 1440],
  [/^(?:hour|stunde|heure|hora|or[ae])/i, 60],
  [/^min/i, 1],
  [/^s(?:e[cgk]|$)/i, 0],
];

/** The whole minutes in `2 hours 5 mins late`; undefined if a unit is not known, or there is none. */
export const moodleMinutesLate = (status = ''): number | undefined => {
  let sum: number | undefined;
  for (const [, count, unit = ''] of status.matchAll(/(\d+)\s?(\p{L}*)/gu)) {
    const minutes = UNITS.find(([word]) => word.test(unit))?.[1];
    if (minutes === undefined) return undefined;
    sum = (sum ?? 0) + Number(count) * minutes;
  }
  return sum;
};

/**
 * The row of a worksheet; undefined for a row of another list.
 *
 * @param untrimmed gives the cell of a column with the spaces around it
 */
export const worksheetIn = (
  cells: Cells,
  untrimmed: (column: string) => string,
): WorksheetRow | undefined => {
  const cell = (heading?: string): string => (heading && cells.get(heading.toLowerCase())) ?? '';
  const found = (pattern: RegExp): string => cell(columnIn(cells.keys(), pattern));
  const headings = WORKSHEETS.find(([identifier]) => PARTICIPANT.exec(cell(identifier))?.[1]);
  if (!headings) return undefined;
  const [identifier = '', grade = '', modified = ''] = headings.map(cell);
  const [status = '', ...remarks] = statusIn(cells);
  const state = (Object.keys(STATES) as (keyof typeof STATES)[]).find((each) =>
    STATES[each].test(status),
  );
  const extension = remarks.find((remark) => EXTENSION.test(remark));
  const group = found(COLUMNS.group);
  const comments = headings[3].toLowerCase();
  return {
    headings,
    identifier,
    number: PARTICIPANT.exec(identifier)![1]!,
    ...(group && { group }),
    status,
    ...(state && { state }),
    ...(extension && { extension }),
    isOverdue: remarks.some((remark) => OVERDUE.test(remark)),
    submitted: found(COLUMNS.submitted),
    grade,
    gradeMax: found(COLUMNS.gradeMax),
    modified,
    isLocked: /^(?:no|nein|non)$/i.test(found(COLUMNS.canChange)),
    ...(cells.has(comments) && { comment: untrimmed(comments) }),
  };
};

/**
 * Parses only the identifier and the group of a row, for a worksheet in an unknown language. Its other words may look
 * like those of a known language without meaning the same.
 */
export const identityIn = (cells: Cells): WorksheetRow | undefined => {
  const isIdentity = (column: string): boolean =>
    COLUMNS.group.test(column) || WORKSHEETS.some(([first]) => first.toLowerCase() === column);
  return worksheetIn(new Map([...cells].filter(([column]) => isIdentity(column))), () => '');
};

const MONTHS = new Map(
  LANGUAGES.flatMap((language) => {
    const { format } = new Intl.DateTimeFormat(language, { month: 'long' });
    return Array.from({ length: 12 }, (_, at) => [format(new Date(2000, at)).toLowerCase(), at]);
  }),
);

/**
 * The time in `Monday, 1 March 2027, 9:00 AM`, as ISO 8601; undefined if there is none. It has no offset, because Moodle
 * writes it in the teacher's time zone and does not name that.
 */
export const moodleTime = (text = ''): string | undefined => {
  const lower = text.toLowerCase();
  const month = lower.match(/\p{L}+/gu)?.find((word) => MONTHS.has(word));
  const [, day, year, hour, minute, half] =
    /\b(\d\d?)\D+(\d{4})\D+(\d\d?):(\d\d)\s?([ap]m)?/.exec(lower) ?? [];
  if (month === undefined || day === undefined) return undefined;
  const hours = half ? (Number(hour) % 12) + (half === 'pm' ? 12 : 0) : Number(hour);
  const time = Date.UTC(Number(year), MONTHS.get(month), Number(day), hours, Number(minute));
  return new Date(time).toISOString().replace('.000Z', '');
};
