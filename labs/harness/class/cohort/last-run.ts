/** The marks that the last run has left in a folder. Every release wrote the files from which they are read. */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { Fault } from '#contracts/faults.ts';
import { cellOf, readTable, readTableText } from '#reference/operations/read-table.ts';
import { findLab } from '#labs/catalog.ts';
import { listed } from '../../context/layout.ts';
import { type Grade, readGrade } from '../document.ts';
import { adjustmentsOf, weightsText } from './adjustments.ts';
import { DECISIONS_FILE } from './decisions.ts';
import type { Entrants } from './entrants.ts';
import { folderNameOf } from './graded.ts';
import type { History, Standing } from './history.ts';

export const gradeFileOf = (out: string, student: string): string =>
  path.join(out, 'students', folderNameOf(student), 'grade.json');

export const storedGrade = (file: string): Grade | undefined =>
  existsSync(file) ? readGrade(readFileSync(file, 'utf8')) : undefined;

/** The points of a result, and what they follow from. */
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

/** The column `points` of marks.csv, by student. An empty mark is null. */
const marksIn = async (out: string): Promise<ReadonlyMap<string, number | null>> => {
  const text = await readTableText(path.join(out, 'marks.csv'));
  const table = readTable(text, { needed: ['student', 'points'], isRow: () => false });
  if (!table) throw new Error('marks.csv has no heading');
  const marks = new Map<string, number | null>();
  for (const { cells } of table.rows) {
    // A name that looks like a formula has a ' before it.
    const student = cellOf(table, cells, 'student').replace(/^'(?=[=+@-])/, '');
    const mark = Number.parseFloat(cellOf(table, cells, 'points').replace(',', '.'));
    if (student !== '') marks.set(student, Number.isNaN(mark) ? null : mark);
  }
  return marks;
};

/** None before the first run. If marks.csv is gone or damaged, the points of these students' results are their marks. */
export const readLastRun = async (
  out: string,
  students: readonly string[],
  history: History | undefined,
): Promise<Standing[]> => {
  if (history?.lastRun) return history.lastRun;
  const marks = await marksIn(out).catch(() => undefined);
  const decided = new Map(history?.decided.map((each) => [each.student, each]));
  return [...(marks?.keys() ?? students)].flatMap((student) => {
    const grade = storedGrade(gradeFileOf(out, student));
    const mark = marks ? marks.get(student) : grade?.points;
    if (mark === undefined) return [];
    const applied = decided.get(student) ?? { student, decisions: [] };
    return [{ ...applied, mark, ...(grade && { result: resultOf(grade) }) }];
  });
};

/** Throws Fault `usage` if a decision about "all labs" would now apply to other labs or weights than it was made for. */
export const checkDecisionsFit = (
  lastRun: readonly Standing[],
  { entrants, labs, classFile }: Entrants,
): void => {
  const standings = new Map(lastRun.map((standing) => [standing.student, standing]));
  const now = labs.map(({ number }) => number);
  for (const entrant of entrants) {
    const { student, decisions = [] } = entrant;
    const last = standings.get(student.name);
    const before = last?.result?.labs.map(({ lab }) => lab) ?? now;
    const old = decisions.filter(
      ({ namesLabs, text }) => !namesLabs && last?.decisions.includes(text),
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
