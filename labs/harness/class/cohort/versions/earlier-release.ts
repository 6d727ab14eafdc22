/**
 * Recovers versions of labs from a folder of marks whose history does not list them, because an earlier release wrote
 * it. Such a folder still has the files and marks of its last run.
 */
import { cpSync, existsSync } from 'node:fs';
import path from 'node:path';
import type { Lab } from '#labs/catalog.ts';
import { listed } from '../../../context/layout.ts';
import type { Grade } from '../../document.ts';
import { codeOf } from '../../submissions/stubs.ts';
import { isWritten } from '../../submissions/submission.ts';
import { deadlineOf } from '../deadline.ts';
import type { Entrant, Entrants } from '../entrants.ts';
import type { History, Kept } from '../history.ts';
import { gradeFileOf, marksIn, type MarksRow, partnersIn, storedGrade } from '../last-run.ts';
import type { Arrival } from '../lateness.ts';
import { copyOf, type KeptVersions, sourceOf } from './kept.ts';

/** Returns when the work of the earlier run came, or undefined if it is not to be recovered. */
type ArrivalIn = (
  grade: Grade,
  row: MarksRow,
  entrant: Entrant,
  lab: Lab,
  due: string | undefined,
) => Arrival | undefined;

/**
 * Returns the time or deadline to record for work of the earlier run, or undefined if the work may have been late. That
 * run did not store Moodle's time. But the row of marks.csv then has the student's number, and a note if the work was
 * late.
 */
const punctualityIn: ArrivalIn = ({ submission: { kind, handedIn } }, row, { own }, _, due) => {
  const notes = row('notes');
  if (kind === 'git' && own.some(({ sender }) => sender.platform)) return undefined;
  if (/time is not known|is reopened/.test(notes)) return undefined;
  if (handedIn) return due ? { time: handedIn } : undefined;
  return row('platform id') === '' || /\blate\b/.test(notes) ? undefined : { ...(due && { due }) };
};

/** Git needs no record of a late version, because its history has it. */
const latenessIn: ArrivalIn = (_, row, { taken }, lab, due) => {
  const lateMinutes = Number(row(`lab ${lab.number} minutes late`));
  const isInGit = taken.clones?.length && row('notes').includes('own commit time');
  return lateMinutes > 0 && !isInGit ? { ...(due && { due }), lateMinutes } : undefined;
};

/**
 * Whether the student has the same team as in the earlier run, and still every name that the list's column `also` had
 * then. That run did not store which submission it had graded, and a change in the list or in the team may have moved
 * the submission to another student.
 */
const isMatchedAlike = ({ student, partners }: Entrant, row: MarksRow): boolean => {
  const also = new Set(student.also.join(' ').split(' '));
  return (
    partnersIn(row) === listed(partners.map(({ name }) => name)) &&
    row('also')
      .split(' ')
      .every((word) => word === '' || also.has(word))
  );
};

/** Copies labs of the earlier run before this run replaces them, and returns their records. A new folder has none. */
const recovered = async (out: string, all: Entrants, arrivalIn: ArrivalIn): Promise<Kept[]> => {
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
      const arrival = arrivalIn(grade, row, entrant, lab, deadlineOf(entrant, classFile, lab));
      const folder = path.join(path.dirname(gradeFileOf(out, student.name)), lab.name);
      if (!arrival || !existsSync(folder) || moved.has(code) || !isMatchedAlike(entrant, row))
        continue;
      const from = own.map(sourceOf);
      const kept = { student: student.name, lab: lab.number, code, upload, ...arrival, from };
      cpSync(folder, copyOf(out, kept, lab), { recursive: true });
      records.push(kept);
    }
  }
  return records;
};

/** The versions that earlier runs have kept in this folder, whichever release made these runs. */
export const keptBefore = async (
  out: string,
  all: Entrants,
  history: History | undefined,
): Promise<KeptVersions> => ({
  punctual: history?.punctual ?? (await recovered(out, all, punctualityIn)),
  late: history?.late ?? (await recovered(out, all, latenessIn)),
});
