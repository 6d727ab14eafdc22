/**
 * Grades all labs of one student for `npm run grade`. After each check there is a valid grade document, so reports can
 * be written before the grading ends.
 */
import { join } from 'node:path';
import { messageOf } from '#contracts/faults.ts';
import { ROOT } from '#start/built.mjs';
import { systemAdvice } from '#start/system-errors.mjs';
import type { Lab } from '#labs/catalog.ts';
import { filesIn, isStubIn } from '../context/folder.ts';
import { seedFor } from '../context/seed.ts';
import type { Sandbox } from '../grading/node/sandbox.ts';
import { notPassed } from '../grading/check.ts';
import { grade } from '../grading/grade.ts';
import type { CheckResult, Result, CheckVerdict } from '../grading/result.ts';
import { hashOf } from '../grading/subject.ts';
import { totalsOf, type Grade } from './document.ts';
import { kitHere } from './kit.ts';

export interface StudentTerms extends Pick<
  Grade,
  'class' | 'student' | 'questions' | 'submission'
> {
  readonly labs: readonly Lab[];
  /** The folder with the student's files of a lab, or undefined if nothing was handed in. */
  readonly folderOf: (lab: Lab) => string | undefined;
  /** The seed of the questions. */
  readonly ownSeedOf: (lab: Lab) => string;
  /** The number of processes that share the checks of a lab. The grader's default depends on the number of cores. */
  readonly children?: number;
  /** The sandbox that keeps the student's code away from files, programs and the network. */
  readonly sandbox?: Sandbox;
  /** Is called at the beginning and after each check, with a document that can be written. */
  readonly onChange?: (grade: Grade) => void;
}

const STOPPED = 'not graded: the grader was stopped';
const NOT_HANDED_IN = 'no files of this lab';
const UNTOUCHED = 'nothing is written yet';

/** Whether each file that a learner should write is missing or still the same as the stub. */
const isUntouched = (lab: Lab, folder: string): boolean => {
  const stub = join(ROOT, 'labs', lab.name, 'stub');
  const names = filesIn(folder);
  return lab.files.every((file) => !names.includes(file) || isStubIn(folder, stub, file));
};

/** The result of a lab in which no check has run. */
const withoutRun = async (
  lab: Lab,
  ownSeed: string,
  verdict: CheckVerdict,
  reason: string,
): Promise<Result> => {
  const { checks, notCovered } = await lab.checkpoint();
  const results = checks.map((check) => notPassed(check, reason, verdict));
  return {
    schema: 'murmuration/result/1',
    lab: lab.number,
    subject: 'mine',
    seed: seedFor(ownSeed, lab),
    code: hashOf(new Map()),
    checks: results,
    remarks: [],
    ...totalsOf(results),
    notCovered,
  };
};

const withCheck = (result: Result, check: CheckResult): Result => {
  const checks = result.checks.map((each) => (each.id === check.id ? check : each));
  return { ...result, checks, ...totalsOf(checks) };
};

/** The grade document that has these results of the labs. */
export const gradeWith = (
  terms: StudentTerms,
  kit: Grade['kit'],
  results: readonly Result[],
): Grade => ({
  schema: 'murmuration/grade/1',
  kit,
  ...(terms.class !== undefined && { class: terms.class }),
  student: terms.student,
  questions: terms.questions,
  submission: terms.submission,
  complete: results.every(({ checks }) => checks.every(({ verdict }) => verdict !== 'environment')),
  ...totalsOf(results),
  labs: [...results],
});

/** The results of the labs before their grading has begun. */
export const ungradedResults = ({ labs, ownSeedOf }: StudentTerms): Promise<Result[]> =>
  Promise.all(labs.map((lab) => withoutRun(lab, ownSeedOf(lab), 'environment', STOPPED)));

/**
 * Grades the labs one after the other. A lab whose files are still the stubs is not run, because nothing of it is
 * written. An error in grading one lab is recorded in the result of that lab.
 */
export const gradeStudent = async (terms: StudentTerms): Promise<Grade> => {
  const { labs, folderOf, ownSeedOf, children, sandbox, onChange } = terms;
  const kit = await kitHere();
  const results = await ungradedResults(terms);
  const current = (): Grade => gradeWith(terms, kit, results);

  const gradeLab = async (lab: Lab, place: number): Promise<Result> => {
    const folder = folderOf(lab);
    const ownSeed = ownSeedOf(lab);
    if (folder === undefined) return withoutRun(lab, ownSeed, 'unfinished', NOT_HANDED_IN);
    if (isUntouched(lab, folder)) return withoutRun(lab, ownSeed, 'unfinished', UNTOUCHED);
    return grade({
      lab,
      folder,
      subject: 'mine',
      seed: seedFor(ownSeed, lab),
      ownSeed,
      ...(children !== undefined && { children }),
      ...(sandbox && { sandbox }),
      onCheck(check) {
        results[place] = withCheck(results[place]!, check);
        onChange?.(current());
      },
    });
  };

  onChange?.(current());
  for (const [place, lab] of labs.entries()) {
    results[place] = await gradeLab(lab, place).catch((error: unknown) => {
      const advice = systemAdvice(error);
      const verdict = advice === undefined ? 'defect' : 'environment';
      return withoutRun(lab, ownSeedOf(lab), verdict, advice ?? messageOf(error));
    });
    onChange?.(current());
  }
  return current();
};
