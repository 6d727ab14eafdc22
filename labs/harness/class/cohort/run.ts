/**
 * Grades a class, two students at a time. A result that is stored already and would come out the same is kept, so a run
 * that was interrupted continues where it stopped.
 */
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Lab } from '#labs/catalog.ts';
import type { Sandbox } from '../../grading/node/sandbox.ts';
import type { Result } from '../../grading/result.ts';
import { type Grade, readGrade, writtenGrade } from '../document.ts';
import { FORMATS } from '../formats/formats.ts';
import { gradeStudent, gradeWith, type StudentTerms, ungradedResults } from '../grade-student.ts';
import { kitHere } from '../kit.ts';
import { writeReportFile } from '../reports.ts';
import { isWritten } from '../submissions/submission.ts';
import { adjustmentsOf } from './adjustments.ts';
import { earlyFlags, withoutEarlyLabs } from './early-labs.ts';
import type { Entrant, Entrants } from './entrants.ts';
import { flagsIn } from './flags.ts';
import type { GradedStudent } from './graded.ts';
import { keepFiles, removeKept } from './kept-files.ts';
import { gradeFileOf, storedGrade } from './last-run.ts';
import { gradingKeyOf, resultIn, sideResultOf, storeSideResult } from './stored-results.ts';
import { gradeOnTerms, termsOf } from './terms.ts';
import { bestVersionOf, withVersion } from './versions/best.ts';

/** More than two at once are not faster on two cores, because each student's code keeps one core busy. */
const STUDENTS_AT_ONCE = Math.min(2, availableParallelism());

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

/** Grades terms with one lab. */
type GradeLab = (terms: StudentTerms) => Promise<Result>;

/** A student with the version of each lab that counts, and its results. */
interface Outcome {
  readonly entrant: Entrant;
  readonly results: readonly Result[];
  readonly earlyPoints: ReadonlyMap<Lab, number>;
}

/**
 * Finds the best version of each lab of a student.
 *
 * @param gradeLab Is called for each result that is needed and not stored.
 */
const outcomeOf = async (
  first: Entrant,
  all: Entrants,
  out: string,
  gradeLab: GradeLab,
): Promise<Outcome> => {
  const kit = await kitHere();
  const counted = storedGrade(gradeFileOf(out, first.student.name));
  let entrant = first;
  const results: Result[] = [];
  const earlyPoints = new Map<Lab, number>();
  for (const lab of all.labs) {
    const isEarly = all.earlyLabs?.includes(lab);
    const mayNotCount = isEarly || first.candidates?.get(lab)?.length || first.partners.length > 0;
    const gradeOnce = async (terms: StudentTerms): Promise<Grade> => {
      const aside = resultIn(sideResultOf(out, terms), terms, kit);
      const result = aside ?? resultIn(counted, terms, kit) ?? (await gradeLab(terms));
      const grade = gradeWith(terms, kit, [result]);
      if (mayNotCount && !aside && grade.complete) storeSideResult(out, terms, grade);
      return grade;
    };
    const best = await bestVersionOf(entrant, lab, all.classFile?.penalty, async (version) => {
      const { labs } = await gradeOnTerms(termsOf(version, { ...all, labs: [lab] }), gradeOnce);
      return labs[0]!;
    });
    entrant = isEarly ? withVersion(best.entrant, lab) : best.entrant;
    if (!isEarly) results.push(best.result);
    else if (isWritten(first.taken.submission, lab)) earlyPoints.set(lab, best.result.points);
  }
  return { entrant, results, earlyPoints };
};

/** Like `outcomeOf`, but grades nothing. Returns undefined if a result is missing. */
const storedOutcomeOf = async (entrant: Entrant, all: Entrants, out: string) => {
  let isComplete = true;
  const outcome = await outcomeOf(entrant, all, out, async (terms) => {
    isComplete = false;
    return (await ungradedResults(terms))[0]!;
  });
  return isComplete ? outcome : undefined;
};

/** Makes the function that grades in the sandbox. The members of a team share its results. */
const createGrader = (sandbox: Sandbox): GradeLab => {
  const results = new Map<string, Promise<Result>>();
  return (terms) =>
    results.getOrInsertComputed(gradingKeyOf(terms), async () => {
      const text = writtenGrade(withoutProofs(await gradeStudent({ ...terms, sandbox })));
      // The result is parsed from its text, so that it equals what a later run reads.
      return readGrade(text)!.labs[0]!;
    });
};

/** Removes the graded files from a student's folder. */
const clear = ({ student, taken, candidates }: Entrant, out: string): void => {
  const file = gradeFileOf(out, student.name);
  const earlier = [...(candidates?.values() ?? [])].flat();
  removeKept(path.dirname(file), [
    storedGrade(file)?.submission.files ?? {},
    taken.submission.files,
    ...earlier.flatMap((each) => (typeof each.taken === 'string' ? [] : [each.taken.files])),
  ]);
};

/** Grades all students, and returns them with their results, in the order of the entrants. */
export const gradeAll = async (
  all: Entrants,
  { sandbox, out, onKept, onGraded, onReplaced }: RunTerms,
): Promise<readonly GradedStudent[]> => {
  const kit = await kitHere();
  const counting = withoutEarlyLabs(all);
  const flagsOf = flagsIn(counting);
  const students = new Map<Entrant, GradedStudent>();
  /** Puts the files and the result that count into the student's folder. */
  const finish = (first: Entrant, { entrant, results, earlyPoints }: Outcome): GradedStudent => {
    const terms = termsOf(entrant, counting);
    const grade = gradeWith(terms, kit, results);
    const file = gradeFileOf(out, terms.student);
    const isStored = isDeepStrictEqual(storedGrade(file), grade);
    if (!isStored) clear(first, out);
    keepFiles(path.dirname(file), grade, terms);
    if (!isStored && writeReportFile(file, FORMATS.result.kind, writtenGrade(grade)))
      onReplaced(file);
    const graded = {
      ...entrant,
      ...entrant.taken,
      grade,
      adjustments: adjustmentsOf(entrant, counting),
      flags: [...flagsOf(entrant, grade), ...earlyFlags(earlyPoints)],
      earlyPoints,
    };
    students.set(first, graded);
    return graded;
  };
  for (const entrant of all.entrants) {
    const outcome = await storedOutcomeOf(entrant, all, out);
    if (outcome) finish(entrant, outcome);
    else clear(entrant, out);
  }
  onKept(students.size);

  const gradeLab = createGrader(sandbox);
  const open = all.entrants.filter((entrant) => !students.has(entrant));
  const labsOf = ({ taken }: Entrant): readonly Lab[] => all.labs.filter(taken.folderOf);
  const labsToGrade = open.flatMap(labsOf).length;
  const startedMs = performance.now();
  let labsGraded = 0;
  const queue = open.values();
  const work = async (): Promise<void> => {
    for (const entrant of queue) {
      const graded = finish(entrant, await outcomeOf(entrant, all, out, gradeLab));
      labsGraded += labsOf(entrant).length;
      const msOfLab = (performance.now() - startedMs) / labsGraded;
      const leftMs = labsGraded < LABS_KNOWN_MIN ? undefined : msOfLab * (labsToGrade - labsGraded);
      onGraded({ graded, done: students.size, total: all.entrants.length, leftMs });
    }
  };
  await Promise.all(Array.from({ length: STUDENTS_AT_ONCE }, work));
  return all.entrants.map((entrant) => students.get(entrant)!);
};
