/** The workbench's status line for the checks: the points, and whether they are out of date. */
import type { JSX } from 'preact';
import { standingOf } from '../../work/standing.ts';
import { differences } from '../../work/work.ts';
import type { BenchContext, BenchProps } from '../bench-context.ts';
import { scoreOf } from '../grading.ts';

/** Returns why the points that are shown are old, if they are. */
export const oldnessOf = ({
  site: { learner },
  lab,
  lesson,
  grading: { run },
}: BenchContext): string | undefined => {
  if (!run) return standingOf(learner, lab).isOld ? 'before your last change' : undefined;
  if (!run.verdict) return undefined;
  if (!lesson.isWarmUp && run.job.ownSeed !== learner.seedOf(lab))
    return 'before your questions changed';
  return differences(run.job.files, learner.workOf(lab).files).length > 0
    ? 'before your last change'
    : undefined;
};

const statusOf = (
  { site: { learner }, lab, lesson, grading: { run } }: BenchContext,
  oldness: string | undefined,
): string => {
  if (run && !run.verdict)
    return run.error ?? (run.hasBegun ? 'Checking …' : 'Waiting for the grader …');
  const score = run?.verdict ? scoreOf(run.verdict, lesson) : learner.progressOf(lab).score;
  if (score === undefined) return 'Not checked yet';
  if (oldness !== undefined) return `${score}, ${oldness}`;
  return !run || run.isReopened ? `${score} at the last check` : score;
};

export const Status = ({ bench }: BenchProps): JSX.Element => {
  const oldness = oldnessOf(bench);
  return (
    <>
      {oldness !== undefined && <mark>Old</mark>} {statusOf(bench, oldness)}
    </>
  );
};
