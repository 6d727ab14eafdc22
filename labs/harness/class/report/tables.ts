/** Builds the CSV tables of a graded class, for spreadsheets and for the teacher's own programs. */
import type { OutputKind } from '#reference/host/output-file.ts';
import { type Cell, MARK, sheetOf, tableKind } from '#reference/terminal/sheet.ts';
import { hasMarkingRules } from '../../context/schedule.ts';
import type { CheckResult } from '../../grading/result.ts';
import {
  type Cohort,
  type GradedStudent,
  markMaxOf,
  markOf,
  notesOf,
  rawPointsOf,
} from '../cohort/graded.ts';
import type { Listed } from '../cohort/list.ts';
import { hasMutants, type Misconception } from './misconceptions.ts';
import type { SameText } from './same-text.ts';

type Row = readonly Cell[];

const MARKS = ['student', 'also', 'points', 'points max', 'handed in', 'minutes late'];
const CHECKS = [
  'student',
  'lab',
  'check',
  'verdict',
  'points',
  'points max',
  'diagnosis',
  'message',
  'place',
];
const MISCONCEPTIONS = [
  'check',
  'diagnosis',
  'students',
  'names',
  'what they may believe',
  'example',
  'mutants',
];
const SAME_TEXT = ['lab', 'students', 'program of the kit', 'percent or more'];

/**
 * The last columns of marks.csv, which identify a student on a platform. A column appears only if the class list has a
 * value for it.
 */
const KEYS: { readonly [heading: string]: (student: Listed) => string | undefined } = {
  'full name': ({ fullName, name }) => (fullName === name ? undefined : fullName),
  email: ({ email }) => email,
  login: ({ login }) => login,
  'id number': ({ idNumber }) => idNumber,
  'platform id': ({ worksheet, canvas }) => worksheet?.identifier ?? canvas?.id,
};

/** Recognises each table from an earlier run, by the name of its file. That run may have graded other labs. */
export const TABLE_KINDS = {
  'marks.csv': tableKind([
    ...MARKS,
    /(?:lab \d+(?: raw| weight| minutes late| penalty percent)?|raw points)/,
    new RegExp(`(?:notes|${Object.keys(KEYS).join('|')})`),
  ]),
  'checks.csv': tableKind(CHECKS),
  'misconceptions.csv': tableKind(MISCONCEPTIONS),
  'same-text.csv': tableKind(SAME_TEXT),
} satisfies { readonly [file: string]: OutputKind };

const namesOf = (students: readonly GradedStudent[]): string =>
  students.map(({ student }) => student.name).join(', ');

type Column = readonly [heading: string, valueOf: (graded: GradedStudent) => number | undefined];

/** The columns with all values from which a mark with weights or penalties is computed. */
const rawColumns = (labs: Cohort['labs']): readonly Column[] => [
  ['raw points', (graded) => rawPointsOf(graded)],
  ...labs.flatMap((lab, place): Column[] => [
    [`lab ${lab.number} raw`, (graded) => rawPointsOf(graded, lab)],
    [`lab ${lab.number} weight`, ({ adjustments }) => adjustments[place]!.weight],
    [
      `lab ${lab.number} minutes late`,
      ({ adjustments }) => adjustments[place]!.lateMinutes || undefined,
    ],
    [`lab ${lab.number} penalty percent`, ({ adjustments }) => adjustments[place]!.penaltyPercent],
  ]),
];

/** A row for each student, and one without a name for each submission that has no student. */
const marks = (cohort: Cohort): readonly Row[] => {
  const { class: classFile, labs, earlyLabs = [], students, strays = [] } = cohort;
  const keys = Object.entries(KEYS).filter(([, of]) => students.some(({ student }) => of(student)));
  const raw = hasMarkingRules(classFile) ? rawColumns(labs) : [];
  const heading = [
    ...MARKS,
    ...[...labs, ...earlyLabs].map(({ number }) => `lab ${number}`),
    ...raw.map(([name]) => name),
    'notes',
    ...keys.map(([name]) => name),
  ];
  const rowOf = (graded: GradedStudent): Row => {
    const { student, grade } = graded;
    return [
      student.name,
      student.also.join(' '),
      { amount: String(markOf(graded) ?? '') },
      { amount: String(markMaxOf(graded)) },
      grade.submission.handedIn ?? '',
      String(grade.submission.lateMinutes ?? ''),
      ...labs.map((lab) => ({ amount: String(markOf(graded, lab) ?? '') })),
      ...earlyLabs.map((lab) => ({ amount: String(graded.earlyPoints?.get(lab) || '') })),
      ...raw.map(([, valueOf]) => ({ amount: String(valueOf(graded) ?? '') })),
      notesOf(graded).join('; '),
      ...keys.map(([, of]) => of(student) ?? ''),
    ];
  };
  const strayRows = strays.map(({ file, text }) =>
    heading.map((column) => ({ also: file, notes: text })[column] ?? ''),
  );
  return [heading, ...students.map(rowOf), ...strayRows];
};

const messageOfCheck = ({ finding, reason = '' }: CheckResult): string =>
  finding?.headline ?? reason;

const checks = ({ labs, students }: Cohort): readonly Row[] => [
  CHECKS,
  ...students.flatMap((graded) =>
    graded.grade.labs.flatMap(({ lab, checks }, place) =>
      checks.map((check) => [
        graded.student.name,
        lab,
        check.id,
        check.verdict,
        markOf(graded, labs[place]) === undefined ? '' : String(check.points),
        String(check.pointsMax),
        check.finding?.diagnosis ?? '',
        messageOfCheck(check),
        check.where
          ? `${check.where.file}${check.where.isLineUnknown ? '' : `:${check.where.line}`}`
          : '',
      ]),
    ),
  ),
];

/** A cell that is empty means that no wrong program of the kit fails in this way. */
const beliefs = ({ lab, mutants }: Misconception): string =>
  hasMutants(lab)
    ? mutants.map(({ misconception }) => misconception).join(' / ')
    : 'unknown, because the folder solutions is missing in this kit';

const misconceptionRows = (misconceptions: readonly Misconception[]): readonly Row[] => [
  MISCONCEPTIONS,
  ...misconceptions.map((misconception) => {
    const { check, finding, students, mutants } = misconception;
    return [
      check.id,
      finding.diagnosis,
      String(students.length),
      namesOf(students),
      beliefs(misconception),
      finding.headline,
      mutants.map(({ name }) => name).join(' '),
    ];
  }),
];

const sameTextRows = (groups: readonly SameText[]): readonly Row[] => [
  SAME_TEXT,
  ...groups.map(({ lab, students, kit = '', share, answers }) => [
    lab.number,
    namesOf(students),
    answers ?? kit,
    answers === undefined ? String(Math.round(100 * share)) : '',
  ]),
];

/** The text of each table, by the name of its file. */
export const tablesOf = (
  cohort: Cohort,
  misconceptions: readonly Misconception[],
  groups: readonly SameText[],
): { readonly [File in keyof typeof TABLE_KINDS]: string } => {
  const textOf = (rows: readonly Row[]): string => MARK + sheetOf(rows, cohort.withSemicolon);
  return {
    'marks.csv': textOf(marks(cohort)),
    'checks.csv': textOf(checks(cohort)),
    'misconceptions.csv': textOf(misconceptionRows(misconceptions)),
    'same-text.csv': textOf(sameTextRows(groups)),
  };
};
