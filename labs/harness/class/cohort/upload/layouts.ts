/**
 * Defines the columns of the table of marks that Moodle or Canvas imports, and where a class list shows the grades that
 * the platform already has.
 */
import { Fault } from '#contracts/faults.ts';
import { type OutputKind, textKind } from '#reference/host/output-file.ts';
import type { Cell } from '#reference/terminal/sheet.ts';
import type { Lab } from '#labs/catalog.ts';
import type { Totals } from '../../document.ts';
import { rounded } from '../decisions.ts';
import type { Entrant, Entrants } from '../entrants.ts';
import { type GradedStudent, markOf } from '../graded.ts';
import { checkUploadPossible } from '../unknown-worksheet.ts';
import { WORKSHEETS } from '../worksheet.ts';
import type { Theirs } from './merge.ts';

export const PLATFORMS = ['moodle', 'canvas'] as const;
export type Platform = (typeof PLATFORMS)[number];

export type Row = readonly Cell[];

/** The columns for one importer. */
export interface Layout {
  readonly platform: Platform;
  /** Where the teacher uploads the file. */
  readonly importer: string;
  readonly heading: (pointsMax: number) => readonly Row[];
  /** Returns the key by which the importer finds this student, or undefined if none is known. */
  readonly idOf: (entrant: Entrant) => string | undefined;
  readonly rowOf: (graded: GradedStudent, grade: string) => Row;
  /** Returns the grade and comment that the platform has, or undefined if the list does not show them. */
  readonly theirsOf: (entrant: Entrant) => Theirs | undefined;
  /** The heading of one more column, if the importer takes comments. */
  readonly commentHeading?: string;
  /** The highest grade of the assignment, if the points are scaled to it. */
  readonly gradeMax?: number;
}

/** Converts points to the platform's scale. */
export const gradeOf = ({ gradeMax }: Layout, { points, pointsMax }: Totals): number =>
  rounded((points * (gradeMax ?? pointsMax)) / pointsMax);

/** Returns a title such as `Lab 02 07`. */
export const titleOf = (labs: readonly Lab[]): string =>
  `Lab ${labs.map(({ number }) => number).join(' ')}`;

/** The numbers in a title such as `Lab 2: Frames (4711)`, without that of the platform. */
const numbersIn = (title: string): string | undefined =>
  title
    .replace(/\(.*\)$/, '')
    .match(/\d+/g)
    ?.map(Number)
    .join();

/** Returns the grade from a gradebook's export, if exactly one of its columns is named after these labs. */
const exportedGrade = ({ student }: Entrant, labs: readonly Lab[]): Theirs | undefined => {
  const wanted = numbersIn(titleOf(labs));
  const [found, other] = (student.grades ?? []).filter(([title]) => numbersIn(title) === wanted);
  return found && !other ? { grade: found[1] } : undefined;
};

/**
 * The layout for Moodle's grading worksheet. Moodle silently skips a grade above the maximum, so the points are scaled
 * to that maximum.
 */
const moodleWorksheet = ({ entrants }: Entrants): Layout | undefined => {
  const sheet = entrants.find(({ student }) => student.worksheet)?.student.worksheet;
  if (!sheet) return undefined;
  const gradeMax = sheet.gradeMax === '' ? undefined : Number(sheet.gradeMax.replace(',', '.'));
  if (gradeMax !== undefined && !(gradeMax > 0)) {
    throw new Fault(
      'usage',
      'moodle: the assignment is not graded in points. Change its type of grade in Moodle, and download the grading worksheet again',
    );
  }
  const [identifier, grade, modified, commentHeading] = sheet.headings;
  return {
    platform: 'moodle',
    importer: 'the assignment, with "Upload grading worksheet"',
    heading: () => [[identifier, 'Full name', 'Email address', grade, modified]],
    idOf: ({ student }) => student.worksheet?.number,
    rowOf({ student: { worksheet, fullName = '', email = '' } }, cell) {
      const time = worksheet!.modified;
      return [worksheet!.identifier, fullName, email, cell, time === '-' ? { amount: time } : time];
    },
    theirsOf: ({ student }) => student.worksheet,
    ...(sheet.comment !== undefined && { commentHeading }),
    ...(gradeMax !== undefined && { gradeMax }),
  };
};

/** A student's e-mail address, unless the list has several and no column for the right one. */
const emailOf = ({ student: { email, name, also } }: Entrant): string | undefined => {
  const addresses = new Set([name, ...also].filter((each) => /^\S+@\S+$/.test(each)));
  return email ?? (addresses.size === 1 ? [...addresses][0] : undefined);
};

const MOODLE_KEYS = {
  'Email address': emailOf,
  Username: ({ student }: Entrant) => student.login,
  'ID number': ({ student }: Entrant) => student.idNumber,
};

/**
 * The layout for Moodle's gradebook, with the key that most students have. If the folder has several labs, each that
 * counts has a column too, because Moodle's grades end at 100 by default.
 */
const moodleGradebook = ({ entrants, labs, earlyLabs = [] }: Entrants): Layout => {
  const [name, key] = Object.entries(MOODLE_KEYS).sort(
    ([, left], [, right]) => entrants.filter(right).length - entrants.filter(left).length,
  )[0]!;
  const parts = labs.length + earlyLabs.length > 1 ? labs : [];
  return {
    platform: 'moodle',
    importer: `the gradebook, with "Import", and map "${name}" to the same field`,
    heading: () => [[name, 'Grade', ...parts.map(({ number }) => `Lab ${number}`)]],
    idOf: key,
    rowOf: (graded, grade) => [
      key(graded)!,
      grade,
      ...parts.map((lab) => String(markOf(graded, lab))),
    ],
    theirsOf: (entrant) => exportedGrade(entrant, labs),
  };
};

const canvasId = ({ student, own }: Entrant): string | undefined =>
  student.canvas?.id ?? own.find(({ sender }) => sender.platform === 'Canvas')?.sender.number;

/**
 * The layout for Canvas, which reads the first five columns by their position, and takes every further column for an
 * assignment.
 */
const canvasGradebook = ({ labs }: Entrants): Layout => ({
  platform: 'canvas',
  importer: 'the gradebook, with "Import"',
  heading: (pointsMax) => [
    ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section', titleOf(labs)],
    ['Points Possible', '', '', '', '', String(pointsMax)],
  ],
  idOf: canvasId,
  rowOf(graded, grade) {
    const { name, fullName = name, canvas, idNumber = '', login = '' } = graded.student;
    const keys = canvas ? [idNumber, login, canvas.section] : ['', '', ''];
    return [fullName, canvasId(graded)!, ...keys, grade];
  },
  theirsOf: (entrant) => exportedGrade(entrant, labs),
});

const LISTS = { moodle: "the assignment's grading worksheet", canvas: "the gradebook's export" };

/** The columns that the list and the download allow. Throws Fault `usage` if the platform could not use them. */
export const layoutFor = (platform: Platform, entrants: Entrants): Layout => {
  if (platform === 'moodle') checkUploadPossible(entrants.entrants.map(({ student }) => student));
  const layout =
    platform === 'canvas'
      ? canvasGradebook(entrants)
      : (moodleWorksheet(entrants) ?? moodleGradebook(entrants));
  if (entrants.entrants.some(layout.idOf)) return layout;
  throw new Fault(
    'usage',
    `${platform}.csv needs the keys by which the platform knows your students. Download ${LISTS[platform]}, and add the words: list FILE`,
  );
};

const FIRST_HEADINGS = ['Student', ...Object.keys(MOODLE_KEYS), ...WORKSHEETS.map(([id]) => id)];
const COMMENTS = WORKSHEETS.map((headings) => headings[3]).join('|');
const FURTHER = String.raw`(?:ID,SIS User ID,SIS Login ID,Section,Lab [\d ]+|Grade(?:,Lab \d+)*|Full name,Email address,[^,\n]+,[^,\n]+(?:,(?:${COMMENTS}))?)`;

/**
 * Recognises a table that the kit wrote. An export that a teacher has saved under the same name has more columns, and
 * is not replaced.
 */
export const GRADEBOOK_KIND: OutputKind = textKind(
  'a table of marks for a platform',
  new RegExp(`^(?:${FIRST_HEADINGS.join('|')}),${FURTHER}\n`),
);
