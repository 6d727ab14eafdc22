/** Stores the result of a grading of the learner's own code in the state file. */
import type { Lab } from '#labs/catalog.ts';
import type { CommandContext } from '../context/context.ts';
import { editionOf } from '../context/edition.ts';
import type { CheckVerdict, Result } from '../grading/result.ts';
import { lastGradingOf } from './last-grading.ts';
import { fingerprintOf, hasWork } from './progress.ts';
import { earlierOf } from './upgrade.ts';

/** Whether every check passed. */
export const isPass = ({ checks, problem }: Result): boolean =>
  !problem && checks.length > 0 && checks.every(({ verdict }) => verdict === 'pass');

/** The verdicts that say nothing about the code, because their cause is another lab, the computer or the kit. */
export const UNTRIED: readonly CheckVerdict[] = ['blocked', 'environment', 'defect'];

/**
 * Stores what the course map and the hints need. The stored verdicts stay unchanged if the code could not be loaded or
 * tested, or if one check was graded `alone`.
 *
 * @param files the fingerprint from before the grading, because a learner may save meanwhile
 */
export const remember = (
  lab: Lab,
  result: Result,
  context: CommandContext,
  alone?: string,
  files = fingerprintOf(context.places, lab),
): void => {
  const { state } = context;
  const { checks, points, pointsMax, code, problem } = result;
  if (checks.some(({ verdict }) => UNTRIED.includes(verdict))) return;
  const lastGrading = lastGradingOf(lab, result, context, alone);
  if (alone !== undefined) {
    state.update(lab.name, { lastGrading });
    return;
  }
  const { labs } = state.read();
  const before = labs[lab.name] ?? {};
  const turns = Object.values(labs).map(({ turn = 0 }) => turn);
  // Only changed code counts as work on a lab, because a gate (the end of a phase) grades all its labs again.
  const worked = code !== before.code && { turn: Math.max(0, ...turns) + 1 };
  if (worked && hasWork(context.places, lab)) state.workOn(lab.name);
  const earlier = earlierOf(lab, before, result);
  if (problem) {
    state.update(lab.name, {
      problem: problem.reason,
      code,
      files,
      earlier,
      lastGrading,
      ...worked,
    });
    return;
  }
  state.update(lab.name, {
    verdicts: Object.fromEntries(checks.map(({ id, verdict }) => [id, verdict])),
    points,
    pointsMax,
    code,
    files,
    edition: editionOf(lab.name),
    earlier,
    lastGrading,
    problem: '',
    ...worked,
    ...(isPass(result) ? { passed: true } : {}),
  });
};
