/** Remembers the failures that a learner saw last, so that `hint` needs no grading of its own. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Lab } from '#labs/catalog.ts';
import type { CommandContext } from '../context/context.ts';
import { filesIn } from '../context/folder.ts';
import { isTestFile } from '../context/own-tests.ts';
import type { LastGrading, Outcome } from '../context/state.ts';
import type { CheckResult, Result } from '../grading/result.ts';

/** A short hash of the code in a folder, without tests; empty if it cannot be read. It needs no bundler. */
export const hashOfFiles = (folder: string): string => {
  try {
    const names = filesIn(folder).filter(
      (name) => /\.[cm]?[jt]sx?$/.test(name) && !isTestFile(name),
    );
    const hash = createHash('sha256');
    for (const name of names) hash.update(name).update(readFileSync(join(folder, name)));
    return hash.digest('hex').slice(0, 8);
  } catch {
    return '';
  }
};

const outcomeOf = ({ verdict, finding, reason, where }: CheckResult, files: string): Outcome => ({
  verdict,
  files,
  ...(finding && { diagnosis: finding.diagnosis, headline: finding.headline }),
  ...(finding?.explainedBy !== undefined && { explainedBy: finding.explainedBy }),
  ...(verdict === 'fail' && reason !== undefined && { reason }),
  ...(where && { where }),
});

/**
 * Returns the outcomes to store after this result.
 *
 * @param alone the id of the only check that was graded. The others keep their outcomes.
 */
export const lastGradingOf = (
  lab: Lab,
  { checks, problem }: Result,
  { places, state }: CommandContext,
  alone?: string,
): LastGrading => {
  if (problem) return { problem: problem.reason };
  const files = hashOfFiles(places.learners(lab));
  const kept = checks.filter(({ id, verdict }) => verdict !== 'pass' || id === alone);
  const outcomes = Object.fromEntries(kept.map((check) => [check.id, outcomeOf(check, files)]));
  if (alone === undefined) return { outcomes };
  return { alone, outcomes: { ...state.progress(lab.name).lastGrading?.outcomes, ...outcomes } };
};
