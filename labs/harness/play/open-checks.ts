/**
 * Picks the two checks of a grading that the `play` page mentions: the first that fails, and the first whose task is
 * not written.
 */
import type { CheckResult, CheckVerdict } from '../grading/result.ts';
import { whereText } from '../naming.ts';
import type { OpenCheck, OpenChecks } from './world.ts';

/** @param checks The results of the checks of the code, without those of questions. */
export const openChecksIn = (
  checks: readonly CheckResult[],
  pathOf: (file: string) => string,
): OpenChecks => {
  const first = (verdict: CheckVerdict): OpenCheck | undefined => {
    const found = checks.find((check) => check.verdict === verdict);
    if (!found) return undefined;
    const { id, task = id, finding, reason, law, where } = found;
    // A check can reach the stub of a later task first. That line is not shown, because the learner should not begin
    // there.
    const at = where && task === id && { where: whereText(where, pathOf) };
    return { check: id, headline: finding?.headline ?? reason ?? law, ...at };
  };
  const [failing, unwritten] = [first('fail'), first('unfinished')];
  return { ...(failing && { failing }), ...(unwritten && { unwritten }) };
};
