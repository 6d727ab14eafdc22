/**
 * Reads the marks that the last run of `npm run grade cohort` left in a folder. They are read from files that every
 * release of the kit writes.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { Fault } from '#contracts/faults.ts';
import { findLab, type Lab } from '#labs/catalog.ts';
import { cellOf, readTable, readTableText } from '#reference/terminal/read-table.ts';
import { listed } from '../../context/layout.ts';
import { type Grade, readGrade } from '../document.ts';
import { labsNamed } from '../labs.ts';
import { adjustmentsOf, weightsText } from './adjustments.ts';
import { DECISIONS_FILE, hasDecision } from './decisions.ts';
import type { Entrants } from './entrants.ts';
import { folderNameOf } from './graded.ts';
import { type History, readHistory, type Standing } from './history.ts';
import type { WerePartners } from './owners/teams.ts';

export const gradeFileOf = (out: string, student: string): string =>
  path.join(out, 'students', folderNameOf(student), 'grade.json');

export const storedGrade = (file: string): Grade | undefined =>
  existsSync(file) ? readGrade(readFileSync(file, 'utf8')) : undefined;

/** Returns the points of a result, and the inputs that produced them: the checks, and each lab's code and seed. */
export const resultOf = ({
  points,
  pointsMax,
  kit,
  labs,
  submission,
}: Grade): Required<Standing>['result'] => ({
  points,
  pointsMax,
  checks: kit.checks,
  labs: labs.map(({ lab, seed }) => {
    const files = Object.entries(submission.files).filter(([file]) =>
      file.startsWith(`${findLab(lab)?.name}/`),
    );
    return {
      lab,
      seed,
      code: files
        .map(([, hash]) => hash)
        .sort()
        .join(),
    };
  }),
});

/** A row of marks.csv, as a function from a column to its cell. */
export type MarksRow = (column: string) => string;

interface Marks {
  readonly columns: readonly string[];
  /** The rows by the student's name. */
  readonly rows: ReadonlyMap<string, MarksRow>;
}

/** Reads marks.csv. Returns undefined if the file is gone or damaged. */
export const marksIn = async (out: string): Promise<Marks | undefined> => {
  try {
    const text = await readTableText(path.join(out, 'marks.csv'));
    const table = readTable(text, { needed: ['student', 'points'], isRow: () => false });
    if (!table) return undefined;
    const rows = new Map<string, MarksRow>();
    for (const { cells } of table.rows) {
      // A text that looks like a formula has a ' before it.
      const row: MarksRow = (column) => cellOf(table, cells, column).replace(/^'(?=[=+@-])/, '');
      if (row('student') !== '') rows.set(row('student'), row);
    }
    return { columns: table.columns, rows };
  } catch {
    return undefined;
  }
};

/** The partners that the notes of a row name, such as `ben and cleo`. The text is empty if there are none. */
export const partnersIn = (row: MarksRow): string =>
  /^handed in with ([^;]+)/.exec(row('notes'))?.[1] ?? '';

/** Reads who was graded as a team in the last run. */
export const teamsOfFolder = async (out: string): Promise<WerePartners> => {
  const rows = (await marksIn(out))?.rows;
  const separated = (names: string): string => `, ${names.replaceAll(' and ', ', ')}, `;
  return (student, other) => {
    const row = rows?.get(student.name);
    return row !== undefined && separated(partnersIn(row)).includes(separated(other.name));
  };
};

/** Parses a number. An empty cell gives null. */
const numberIn = (cell: string): number | null => {
  const value = Number.parseFloat(cell.replace(',', '.'));
  return Number.isNaN(value) ? null : value;
};

/**
 * Returns the marks of the last run, or none before the first run. If marks.csv is gone or damaged, the points in the
 * stored results of `students` count as their marks.
 */
export const readLastRun = async (
  out: string,
  students: readonly string[],
  history: History | undefined,
): Promise<Standing[]> => {
  if (history?.lastRun) return history.lastRun;
  const rows = (await marksIn(out))?.rows;
  const decided = new Map(history?.decided.map((each) => [each.student, each]));
  return [...(rows?.keys() ?? students)].flatMap((student) => {
    const grade = storedGrade(gradeFileOf(out, student));
    const row = rows?.get(student);
    const mark = row ? numberIn(row('points')) : grade?.points;
    if (mark === undefined) return [];
    const markMax = row ? numberIn(row('points max')) : grade?.pointsMax;
    const applied = decided.get(student) ?? { student, decisions: [] };
    const result = grade && { result: resultOf(grade) };
    return [{ ...applied, mark, ...(markMax ? { markMax } : {}), ...result }];
  });
};

/**
 * Finds the labs of a folder that an earlier release wrote. marks.csv is tried first, because a student who has left
 * the class keeps an old result.
 */
const labsOfResults = async (out: string): Promise<readonly string[] | undefined> => {
  const marks = await marksIn(out);
  const inColumns = marks?.columns.flatMap((column) => /^lab ?(\d+)$/.exec(column)?.[1] ?? []);
  if (inColumns?.length) return inColumns;
  const students = path.join(out, 'students');
  for (const folder of existsSync(students) ? readdirSync(students) : []) {
    const grade = storedGrade(path.join(students, folder, 'grade.json'));
    if (grade) return grade.labs.map(({ lab }) => lab);
  }
  return undefined;
};

/** The labs that count in a folder of marks; undefined before its first run. Throws Fault `usage` if the kit lacks one. */
export const labsOfFolder = async (out: string): Promise<readonly Lab[] | undefined> => {
  const numbers = readHistory(out)?.labs ?? (await labsOfResults(out));
  return numbers && labsNamed(...numbers);
};

/**
 * Throws Fault `usage` if a decision about "all labs" would now apply to other labs or weights than it was made for.
 *
 * @param hasSameLabs Whether the folder has the labs of the last run. An extension then also holds for a lab that has
 * begun to count since.
 */
export const checkDecisionsFit = (
  lastRun: readonly Standing[],
  { entrants, labs, classFile }: Entrants,
  hasSameLabs = false,
): void => {
  const standings = new Map(lastRun.map((standing) => [standing.student, standing]));
  const now = labs.map(({ number }) => number);
  for (const entrant of entrants) {
    const { student, decisions = [] } = entrant;
    const last = standings.get(student.name);
    const before = last?.result?.labs.map(({ lab }) => lab) ?? now;
    const old = decisions.filter(
      ({ namesLabs, points, text }) =>
        !namesLabs &&
        (points !== undefined || !hasSameLabs) &&
        hasDecision(last?.decisions ?? [], text),
    );
    if (old[0] && before.join() !== now.join()) {
      throw new Fault(
        'usage',
        `${DECISIONS_FILE}: line ${old[0].line} was about lab ${listed(before)}, and this run counts lab ${listed(now)}. Write the labs that you mean into its column "lab". For another assignment, name a new folder`,
      );
    }
    const bare = old.find(({ points, hasScale }) => points && !hasScale);
    if (
      bare &&
      (last?.weights ?? '') !== weightsText(adjustmentsOf(entrant, { labs, classFile }))
    ) {
      throw new Fault(
        'usage',
        `${DECISIONS_FILE}: line ${bare.line} gave ${bare.points} points under other weights. Add the maximum that you meant, from "points max" in marks.csv: ${bare.points} of MAXIMUM`,
      );
    }
  }
};
