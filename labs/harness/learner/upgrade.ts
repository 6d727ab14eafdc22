/**
 * Handles an upgrade of the kit that changes checks. It tracks which points came from the earlier checks, and explains
 * to a learner why unchanged files lose points. An edition is a hash of the source of some checks.
 */
import { LABS, type Lab, type Phase } from '#labs/catalog.ts';
import type { CommandContext } from '../context/context.ts';
import { editionOf } from '../context/edition.ts';
import { field, listed } from '../context/layout.ts';
import type { Earlier, LabProgress } from '../context/state.ts';
import type { Result } from '../grading/result.ts';
import type { Progress } from './progress.ts';

/**
 * Returns the edition of a gate (the test at the end of a phase). It changes with the gate's scenario and with each lab
 * that the gate grades.
 */
export const editionOfGate = ({ number }: Phase): string => {
  const labs = LABS.filter(({ phase }) => phase <= number).map(({ name }) => name);
  return ['harness/gates', ...labs].map(editionOf).join(' ');
};

export const editionOfCapstone = (): string => editionOf('harness/capstone');

/** The ids of the checks that passed in the earlier grading, and that the code does not pass in this result. */
const lostSince = ({ verdicts = {} }: Earlier, { checks }: Result): readonly string[] =>
  checks
    .filter(
      ({ id, verdict }) => verdicts[id] === 'pass' && ['fail', 'unfinished'].includes(verdict),
    )
    .map(({ id }) => id);

/**
 * Returns the grading from before an upgrade, if it must be stored with this result. It is kept from the moment when
 * unchanged files lose a check, until that check passes again.
 */
export const earlierOf = (lab: Lab, before: LabProgress, result: Result): Earlier | undefined => {
  const { code, verdicts = {}, points = 0, problem, edition } = before;
  const isUpgraded = code === result.code && !problem && edition !== editionOf(lab.name);
  return [before.earlier, isUpgraded ? { code, verdicts, points } : undefined].find(
    (earlier) => earlier && lostSince(earlier, result).length > 0,
  );
};

/** Explains why the learner's unchanged files fail checks that they had passed. No lines if they do not. */
export const upgradeLines = (lab: Lab, result: Result, { state }: CommandContext): string[] => {
  const earlier = earlierOf(lab, state.progress(lab.name), result);
  if (earlier?.code !== result.code) return [];
  const lost = listed(lostSince(earlier, result));
  return field(
    'upgrade',
    `the checks have changed since these same files passed ${lost}. The map keeps your earlier points; gates and reports use the new checks`,
  );
};

/** Shows `upgradeLines` as notes, for a command whose own output has no room for them. */
export const noteUpgrade = (lab: Lab, result: Result, context: CommandContext): void => {
  for (const line of upgradeLines(lab, result, context)) context.note(line);
};

/** Whether a gate or the capstone was passed with other checks than those of this edition. */
export const isEarlierPass = (progress: LabProgress, edition: string): boolean =>
  progress.passed === true && progress.edition !== edition;

/** Returns the explanation for a gate or a capstone that fails, but was passed before an upgrade. */
export const passKeptLines = (progress: LabProgress, edition: string): string[] =>
  isEarlierPass(progress, edition)
    ? field('upgrade', 'the checks have changed since you passed. The map keeps that pass')
    : [];

/** Returns a lab's progress as the course map shows it: files keep the points that earlier checks gave them. */
export const keptOf = (
  lab: Lab,
  progress: Progress,
): Progress & { readonly byEarlierChecks: boolean } => {
  if (progress.isUngraded) return { ...progress, byEarlierChecks: false };
  const { earlier = {}, code, points = 0, problem, edition } = progress;
  const pointsNow = problem ? 0 : points;
  return earlier.code === code && (earlier.points ?? 0) > pointsNow
    ? { ...progress, ...earlier, problem: '', byEarlierChecks: true }
    : { ...progress, byEarlierChecks: pointsNow > 0 && edition !== editionOf(lab.name) };
};
