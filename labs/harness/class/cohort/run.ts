/**
 * Grades a class, two students at a time. A result that is stored already and would come out the same is kept, so a run
 * that was interrupted continues where it stopped.
 */
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { type Grade, readGrade, writtenGrade } from '../document.ts';
import { needsNewerNode } from '../../grading/result.ts';
import type { Sandbox } from '../../grading/node/sandbox.ts';
import { FORMATS } from '../formats/formats.ts';
import { kitHere } from '../kit.ts';
import { writeReportFile } from '../reports.ts';
import { adjustmentsOf } from './adjustments.ts';
import type { Entrant, Entrants } from './entrants.ts';
import { flagsIn } from './flags.ts';
import type { GradedStudent } from './graded.ts';
import { keepFiles, removeKept } from './kept-files.ts';
import { gradeFileOf, storedGrade } from './last-run.ts';
import { betterOf, withVersions } from './punctual/better.ts';
import { punctualFolderOf } from './punctual/kept.ts';
import { gradeOnTerms, seedAsked, type Terms, termsOf } from './terms.ts';

/** More than two at once are not faster on two cores, because each student's code keeps one core busy. */
const STUDENTS_AT_ONCE = Math.min(2, availableParallelism());

/**
 * Whether a stored result is what grading would give now. A check that met a defect of the kit, or that needed a later
 * Node.js, is tried again.
 */
const isCurrent = (grade: Grade, terms: Terms, kit: Grade['kit']): boolean => {
  const { student, questions, submission, labs } = grade;
  const known = { kit: grade.kit, class: grade.class, student, questions, submission };
  const wanted = {
    kit,
    class: terms.class,
    student: terms.student,
    questions: terms.questions,
    submission: terms.submission,
  };
  const checks = labs.flatMap((lab) => lab.checks);
  return (
    grade.complete &&
    isDeepStrictEqual(known, wanted) &&
    labs.length === terms.labs.length &&
    labs.every((_, place) => seedAsked(grade, terms, place) !== undefined) &&
    checks.every((check) => check.verdict !== 'defect' && !needsNewerNode(check))
  );
};

/** Removes the texts of passed checks. They can include measured memory, which differs in each run. */
const withoutProofs = (grade: Grade): Grade => ({
  ...grade,
  labs: grade.labs.map((lab) => ({
    ...lab,
    checks: lab.checks.map(({ proved: _, ...check }) => check),
  })),
});

export interface CohortProgress {
  readonly graded: GradedStudent;
  /** The number of students with a result, including this one. */
  readonly done: number;
  readonly total: number;
  /** The estimated time that is left, or undefined if it is too early for an estimate. */
  readonly leftMs: number | undefined;
}

export interface RunTerms {
  readonly sandbox: Sandbox;
  /** The folder of the marks. Each student gets a folder under its `students`. */
  readonly out: string;
  /** Is called with the number of students whose stored results from an earlier run are kept. */
  readonly onKept: (count: number) => void;
  readonly onGraded: (progress: CohortProgress) => void;
  /** Is called with each file whose stored result was out of date and has been replaced. */
  readonly onReplaced: (file: string) => void;
}

/** The number of labs that must be graded before the remaining time is estimated. */
const LABS_KNOWN_MIN = 4;

/** One grading, and the file in which its result is stored. */
interface Part {
  readonly terms: Terms;
  readonly file: string;
}

/**
 * Returns the gradings of a student: the work that was handed in last, and then the punctual versions, if there are
 * any.
 */
const partsOf = (entrant: Entrant, entrants: Entrants, out: string): readonly Part[] => {
  const terms = termsOf(entrant, entrants);
  const labs = [...(entrant.punctual?.keys() ?? [])];
  if (labs.length === 0) return [{ terms, file: gradeFileOf(out, terms.student) }];
  const folder = punctualFolderOf(out, terms.student);
  const ofPunctual = termsOf(withVersions(entrant, labs), { ...entrants, labs });
  return [
    { terms, file: path.join(folder, 'later.json') },
    { terms: ofPunctual, file: path.join(folder, 'punctual.json') },
  ];
};

const labsIn = (parts: readonly Part[]): number =>
  parts.flatMap(({ terms }) => terms.labs.filter((lab) => terms.folderOf(lab))).length;

/** Grades all students, and returns them with their results, in the order of the entrants. */
export const gradeAll = async (
  entrants: Entrants,
  { sandbox, out, onKept, onGraded, onReplaced }: RunTerms,
): Promise<readonly GradedStudent[]> => {
  const kit = await kitHere();
  const flagsOf = flagsIn(entrants);
  const currentOf = ({ file, terms }: Part): Grade | undefined => {
    const grade = storedGrade(file);
    return grade && isCurrent(grade, terms, kit) ? grade : undefined;
  };
  const jobs = entrants.entrants.map((entrant) => {
    const parts = partsOf(entrant, entrants, out);
    const file = gradeFileOf(out, entrant.student.name);
    return { entrant, file, parts, grades: parts.map(currentOf) };
  });
  type Job = (typeof jobs)[number];

  const students = new Map<Job, GradedStudent>();
  const clear = ({ file, parts }: Job): void =>
    removeKept(
      path.dirname(file),
      [storedGrade(file) ?? [], parts.map(({ terms }) => terms)].flat(),
    );
  /** Puts the files and the result that count into the student's folder. */
  const finish = (job: Job, [last, punctual]: readonly Grade[]): GradedStudent => {
    const { entrant, grade } = punctual
      ? betterOf(job.entrant, entrants, last!, punctual)
      : { entrant: job.entrant, grade: last! };
    const isStored = isDeepStrictEqual(storedGrade(job.file), grade);
    if (!isStored) clear(job);
    keepFiles(path.dirname(job.file), grade, termsOf(entrant, entrants));
    if (!isStored && writeReportFile(job.file, FORMATS.result.kind, writtenGrade(grade)))
      onReplaced(job.file);
    const adjustments = adjustmentsOf(entrant, entrants);
    const graded = {
      ...entrant,
      ...entrant.taken,
      grade,
      adjustments,
      flags: flagsOf(entrant, grade),
    };
    students.set(job, graded);
    return graded;
  };
  for (const job of jobs) {
    if (job.grades.every((grade) => grade !== undefined)) finish(job, job.grades);
    else clear(job);
  }
  onKept(students.size);

  const gradePart = async ({ terms, file }: Part, job: Job): Promise<Grade> => {
    const text = writtenGrade(withoutProofs(await gradeOnTerms({ ...terms, sandbox })));
    if (file !== job.file) writeReportFile(file, FORMATS.result.kind, text);
    // The result is parsed from its text, so that it equals what a later run reads.
    return readGrade(text)!;
  };
  const open = jobs.filter((job) => !students.has(job));
  const labsToGrade = labsIn(open.flatMap(({ parts }) => parts));
  const startedMs = performance.now();
  let labsGraded = 0;
  const queue = open.values();
  const work = async (): Promise<void> => {
    for (const job of queue) {
      const grades: Grade[] = [];
      for (const [place, part] of job.parts.entries())
        grades.push(job.grades[place] ?? (await gradePart(part, job)));
      const graded = finish(job, grades);
      labsGraded += labsIn(job.parts);
      const msOfLab = (performance.now() - startedMs) / labsGraded;
      const leftMs = labsGraded < LABS_KNOWN_MIN ? undefined : msOfLab * (labsToGrade - labsGraded);
      onGraded({ graded, done: students.size, total: jobs.length, leftMs });
    }
  };
  await Promise.all(Array.from({ length: STUDENTS_AT_ONCE }, work));
  return jobs.map((job) => students.get(job)!);
};
