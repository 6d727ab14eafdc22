/**
 * Prepares a verdict of `npm run lab watch` for its picture, which may show a different failure than the screen does.
 */
import { grade } from '../../grading/grade.ts';
import type { CheckResult, Result } from '../../grading/result.ts';
import type { Verdict } from '../../verdict/verdict.ts';
import { drawnChecks, termsOf } from '../scene.ts';
import type { Grading } from '../verdict/grader.ts';

/** Only the failure on the screen is shrunk. If another one is drawn, that check is graded again to shrink it. */
export const withDrawnFailureShrunk = async (
  grading: Grading,
  verdict: Verdict,
): Promise<Result> => {
  const drawn = new Set((await drawnChecks(grading.lab, 'html')).map(({ id }) => id));
  const checks: CheckResult[] = [...verdict.checks];
  for (const [place, check] of verdict.checks.entries()) {
    if (check.verdict !== 'fail' || !drawn.has(check.id)) continue;
    if (check !== verdict.shown) {
      const alone = await grade({ ...termsOf(grading), seed: grading.seed, checks: [check.id] });
      checks[place] = alone.checks[0]!;
    }
    // A failure without a replay token, which names its input, cannot be drawn.
    if (checks[place]!.token !== undefined) break;
  }
  return { ...verdict, checks };
};
