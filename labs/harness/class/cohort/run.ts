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
import { gradeOnTerms, seedAsked, type Terms, termsOf } from './terms.ts';

/** More are not faster on two cores, because each student's code keeps one busy. */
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

/** The text of a passed check can name measured memory, which differs in each run. */
const withoutProofs = (grade: Grade): Grade => ({
  ...grade,
  labs: grade.labs.map((lab) => ({
    ...lab,
    checks: lab.checks.map(({ proved: _, ...check }) => check),
  })),
});

export interface CohortProgress {
  readonly graded: GradedStudent;
  /** Students with a result, this one included. */
  readonly done: number;
  readonly total: number;
  /** undefined: nobody can tell so early. */
  readonly leftMs: number | undefined;
}

export interface RunTerms {
  readonly sandbox: Sandbox;
  /** Each student gets a folder below `students` there. */
  readonly out: string;
  /** Students whose results an earlier run has stored. */
  readonly onKept: (count: number) => void;
  readonly onGraded: (progress: CohortProgress) => void;
  /** The stored result in this file was out of date. */
  readonly onReplaced: (file: string) => void;
}

/** Labs that were graded before anybody can tell how long the others take. */
const LABS_KNOWN_MIN = 4;

/** Everybody with a result, in the order of the entrants. */
export const gradeAll = async (
  entrants: Entrants,
  { sandbox, out, onKept, onGraded, onReplaced }: RunTerms,
): Promise<readonly GradedStudent[]> => {
  const kit = await kitHere();
  const flagsOf = flagsIn(entrants);
  const gradedOf = (entrant: Entrant, grade: Grade): GradedStudent => ({
    ...entrant,
    ...entrant.taken,
    grade,
    adjustments: adjustmentsOf(entrant, entrants),
    flags: flagsOf(entrant, grade),
  });
  const jobs = entrants.entrants.map((entrant) => {
    const terms = termsOf(entrant, entrants);
    const file = gradeFileOf(out, terms.student);
    const labs = terms.labs.filter((lab) => terms.folderOf(lab) !== undefined).length;
    return { entrant, terms, file, labs };
  });
  const grades = new Map<string, Grade>();
  for (const { file, terms } of jobs) {
    const grade = storedGrade(file);
    if (grade && isCurrent(grade, terms, kit)) {
      grades.set(file, grade);
      keepFiles(path.dirname(file), grade, terms);
    } else removeKept(path.dirname(file), grade, terms);
  }
  onKept(grades.size);

  const open = jobs.filter(({ file }) => !grades.has(file));
  const labsToGrade = open.reduce((sum, { labs }) => sum + labs, 0);
  const startedMs = performance.now();
  let labsGraded = 0;
  const queue = open.values();
  const work = async (): Promise<void> => {
    for (const { entrant, file, terms, labs } of queue) {
      const text = writtenGrade(withoutProofs(await gradeOnTerms({ ...terms, sandbox })));
      // As a later run reads it.
      const grade = readGrade(text)!;
      keepFiles(path.dirname(file), grade, terms);
      if (writeReportFile(file, FORMATS.result.kind, text)) onReplaced(file);
      grades.set(file, grade);
      labsGraded += labs;
      const msOfLab = (performance.now() - startedMs) / labsGraded;
      const leftMs = labsGraded < LABS_KNOWN_MIN ? undefined : msOfLab * (labsToGrade - labsGraded);
      onGraded({ graded: gradedOf(entrant, grade), done: grades.size, total: jobs.length, leftMs });
    }
  };
  await Promise.all(Array.from({ length: STUDENTS_AT_ONCE }, work));
  return jobs.map(({ entrant, file }) => gradedOf(entrant, grades.get(file)!));
};
