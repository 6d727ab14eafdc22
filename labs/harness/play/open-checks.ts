/** Picks from a grading what a play mentions: the first check that fails, and the first that is not written. */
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
    // A check can reach the body of a later task first: that is not where to begin.
    const at = where && task === id && { where: whereText(where, pathOf) };
    return { check: id, headline: finding?.headline ?? reason ?? law, ...at };
  };
  const [failing, unwritten] = [first('fail'), first('unfinished')];
  return { ...(failing && { failing }), ...(unwritten && { unwritten }) };
};
