/** Counts how many students of a class passed and failed each check, for the teacher's report. */
import type { Lab } from '#labs/catalog.ts';
import type { Check } from '#checkpoint';
import { hasBrokenAnswers } from '../../grading/result.ts';
import type { Cohort } from '../cohort/graded.ts';

export interface CheckCount {
  readonly lab: Lab;
  readonly check: Check;
  readonly passed: number;
  readonly failed: number;
  /** The number of students whose code is not written, not handed in, or in a file that does not load. */
  readonly others: number;
}

/** The results of fewer students than this show nothing about the quality of a check. */
const WRITTEN_MIN = 5;

/** Whether more than half of the students who wrote the task fail it. Then the check may be wrong. */
export const isSuspicious = ({ passed, failed }: CheckCount): boolean =>
  passed + failed >= WRITTEN_MIN && failed > passed;

/** The counts for each check of a lab, in the order of the checks. */
export const countChecks = async (
  lab: Lab,
  { students }: Cohort,
): Promise<readonly CheckCount[]> => {
  const { checks } = await lab.checkpoint();
  const results = students
    .flatMap(({ grade }) => grade.labs)
    .filter((result) => result.lab === lab.number && !result.problem)
    .flatMap((result) => result.checks)
    .filter((check) => !hasBrokenAnswers(check));
  return checks.map((check) => {
    const verdicts = results.filter(({ id }) => id === check.id).map(({ verdict }) => verdict);
    const [passed, failed] = ['pass', 'fail'].map(
      (wanted) => verdicts.filter((verdict) => verdict === wanted).length,
    ) as [number, number];
    return { lab, check, passed, failed, others: students.length - passed - failed };
  });
};
