/**
 * Recovers the labs that were handed in on time from a folder of marks that an earlier release wrote. Such a release
 * kept only the files and marks of its last run.
 */
import { cpSync, existsSync } from 'node:fs';
import path from 'node:path';
import type { Lab } from '#labs/catalog.ts';
import { listed } from '../../../context/layout.ts';
import type { Grade } from '../../document.ts';
import { codeOf } from '../../submissions/stubs.ts';
import { isWritten } from '../../submissions/submission.ts';
import type { Entrant, Entrants } from '../entrants.ts';
import type { Kept } from '../history.ts';
import { gradeFileOf, marksIn, type MarksRow, storedGrade } from '../last-run.ts';
import { deadlineOf } from '../lateness.ts';
import { copyOf, sourceOf } from './kept.ts';

/**
 * Returns the time or deadline to record for work of the earlier run, or undefined if the work may have been late. That
 * run did not store Moodle's time. But the row of marks.csv then has the student's number, and a note if the work was
 * late.
 */
const punctualityIn = (
  { submission: { kind, handedIn } }: Grade,
  row: MarksRow,
  { own }: Entrant,
  due: string | undefined,
): Pick<Kept, 'time' | 'due'> | undefined => {
  const notes = row('notes');
  if (kind === 'git' && own.some(({ sender }) => sender.platform)) return undefined;
  if (/time is not known|is reopened/.test(notes)) return undefined;
  if (handedIn) return due ? { time: handedIn } : undefined;
  return row('platform id') === '' || /\blate\b/.test(notes) ? undefined : { ...(due && { due }) };
};

/**
 * Whether the student has the same team as in the earlier run, and still every name that the list's column `also` had
 * then. That run did not store which submission it had graded, and a change in the list or in the team may have moved
 * the submission to another student.
 */
const isMatchedAlike = ({ student, partners }: Entrant, row: MarksRow): boolean => {
  const team = /^handed in with ([^;]+)/.exec(row('notes'))?.[1] ?? '';
  const also = new Set(student.also.join(' ').split(' '));
  return (
    team === listed(partners.map(({ name }) => name)) &&
    row('also')
      .split(' ')
      .every((word) => word === '' || also.has(word))
  );
};

/**
 * Copies the punctual labs of the earlier run before this run replaces them, and returns their records. A new folder
 * has none.
 */
export const keptByEarlierRelease = async (out: string, all: Entrants): Promise<Kept[]> => {
  const { entrants, labs, classFile } = all;
  const rows = (await marksIn(out))?.rows;
  const grades = new Map(
    entrants.map((each) => [each, storedGrade(gradeFileOf(out, each.student.name))]),
  );
  /**
   * Returns the hashes of the work that the teacher has assigned to students since that run. The teacher may have moved
   * it from another student.
   */
  const movedOf = (lab: Lab): ReadonlySet<string> =>
    new Set(
      entrants.flatMap((each) => {
        const isAssigned = each.own.some(({ evidence }) => evidence.includes('teacher'));
        const code = codeOf(each.taken.submission.files, lab);
        const before = codeOf(grades.get(each)?.submission.files ?? {}, lab);
        return isAssigned && code !== before ? code : [];
      }),
    );

  const records: Kept[] = [];
  for (const lab of rows ? labs : []) {
    const moved = movedOf(lab);
    for (const [entrant, grade] of grades) {
      const { student, own, taken } = entrant;
      const row = rows?.get(student.name);
      if (!grade || !row || !isWritten(grade.submission, lab) || own.length === 0) continue;
      const upload = codeOf(grade.submission.files, ...labs);
      // An unchanged submission needs no record, because this run judges it by the current times.
      if (upload === codeOf(taken.submission.files, ...labs)) continue;
      const code = codeOf(grade.submission.files, lab);
      const punctuality = punctualityIn(grade, row, entrant, deadlineOf(entrant, classFile, lab));
      const folder = path.join(path.dirname(gradeFileOf(out, student.name)), lab.name);
      if (!punctuality || !existsSync(folder) || moved.has(code) || !isMatchedAlike(entrant, row))
        continue;
      const from = own.map(sourceOf);
      const kept = { student: student.name, lab: lab.number, code, upload, ...punctuality, from };
      cpSync(folder, copyOf(out, kept, lab), { recursive: true });
      records.push(kept);
    }
  }
  return records;
};
