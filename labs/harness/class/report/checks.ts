/** How a class did in each check. */
import type { Lab } from '#labs/catalog.ts';
import type { Check } from '#checkpoint';
import { hasBrokenAnswers } from '../../grading/result.ts';
import type { Cohort } from '../cohort/graded.ts';

export interface CheckCount {
  readonly lab: Lab;
  readonly check: Check;
  readonly passed: number;
  readonly failed: number;
  /** Not written, not handed in, or in a file that does not load. */
  readonly others: number;
}

/** Fewer students say nothing about a check. */
const WRITTEN_MIN = 5;

/** More than half of those who wrote the task fail: perhaps the check is wrong. */
export const isSuspicious = ({ passed, failed }: CheckCount): boolean =>
  passed + failed >= WRITTEN_MIN && failed > passed;

/** The checks of a lab, in their order. */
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
