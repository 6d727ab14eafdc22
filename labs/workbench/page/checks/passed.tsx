/**
 * The green line in the workbench about the checks or the step that have just passed. It is shown above the next
 * failure.
 */
import type { JSX } from 'preact';
import type { BenchContext, BenchProps } from '../bench-context.ts';
import { isFinished } from '../grading.ts';
import { DownloadButton } from '../keeping/download.tsx';

/** A longer list would push the failure out of sight. */
const NAMED_MAX = 3;

const passNow = (ids: readonly string[]): string =>
  ids.length > NAMED_MAX
    ? `${ids.length} checks pass now`
    : `${new Intl.ListFormat('en-GB').format(ids)} ${ids.length === 1 ? 'passes' : 'pass'} now`;

/**
 * Returns the checks that have just passed. In the warm-up lab, a passed check stays on screen until the learner goes
 * on to the next step (it is `held`). That check is returned if no other has just passed.
 */
const greenIn = ({ grading: { run, held } }: BenchContext): readonly string[] => {
  if (!run?.verdict || run.verdict.problem) return [];
  const { newlyPassed = [] } = run;
  return newlyPassed.length === 0 && held !== undefined ? [held] : newlyPassed;
};

/** Returns a sentence without its full stop, or nothing if no check has turned green. */
export const newsOf = (bench: BenchContext): string | undefined => {
  const ids = greenIn(bench);
  if (ids.length === 0) return undefined;
  if (ids.length > 1) return passNow(ids);
  return `${passNow(ids)}: ${bench.grading.run!.checks.get(ids[0]!)!.law}`;
};

/** Returns a sentence if one of these checks has completed a step. */
const milestoneOf = (
  { lesson, grading }: BenchContext,
  ids: readonly string[],
): string | undefined => {
  const open = grading.run!.verdict!.checks.filter(
    (check) => check.verdict !== 'pass' && !check.needsTerminal,
  );
  const done = lesson.steps.filter((step) => !open.some(({ id }) => step.includes(id)));
  if (lesson.isWarmUp || !done.flat().some((id) => ids.includes(id))) return undefined;
  return open.every(({ asks }) => asks)
    ? 'Only questions are left.'
    : `${done.length} of ${lesson.steps.length} steps done.`;
};

export const Passed = ({ bench }: BenchProps): JSX.Element | null => {
  const { run, held } = bench.grading;
  const ids = greenIn(bench);
  // A pass of the whole lab has its own heading.
  if (ids.length === 0 || isFinished(run!.verdict!)) return null;
  const milestone = milestoneOf(bench, ids);
  if (milestone !== undefined) {
    return (
      <p class="passed row" data-verdict="pass">
        <span>✓ {milestone} Keep a copy:</span>
        <DownloadButton site={bench.site} lab={bench.lab} />
      </p>
    );
  }
  const goOn = (): void => {
    // The button is about to vanish, so the focus moves to the status, which says what comes next.
    document.querySelector<HTMLElement>('.score')!.focus();
    bench.goOn();
  };
  // The law of a held check is not repeated here, because it is the heading below this line.
  return (
    <p class="passed row" data-verdict="pass">
      <span>✓ {held === undefined ? newsOf(bench) : passNow(ids)}</span>
      {held !== undefined && (
        <button class="first" onClick={goOn}>
          Next step
        </button>
      )}
    </p>
  );
};
