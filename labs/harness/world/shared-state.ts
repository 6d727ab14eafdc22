/**
 * Detects state that a learner's nodes share by mistake. All simulated nodes run in one process, so a variable at the
 * top of a file exists once for all of them, unlike in a real network. Such a mistake shows far from its cause. So a
 * schedule that violates a property is run again with a copy of the code for each node. If the violation then
 * disappears, a shared variable has caused it.
 */
import { TOP, type Finding } from '#checkpoint';
import { quietly } from './hearing.ts';

/** Returns the run, marked with `shares` if its violation disappears with a copy of the code for each node. */
export const noteSharing = <Run extends { readonly shares?: boolean }>(
  run: Run,
  playCopies: () => Run,
  judge: (run: Run) => Finding | undefined,
): Run => {
  const finding = judge(run);
  if (!finding) return run;
  const sharing = quietly(playCopies);
  return judge(sharing)?.diagnosis === finding.diagnosis ? run : { ...run, shares: true };
};

/** Rewrites the finding of a run whose failure is caused by a shared variable. */
export const whySharing = (finding: Finding, file: string): Finding => ({
  ...finding,
  diagnosis: 'shares-between-nodes',
  headline: 'The nodes share a variable outside `create`, or static in a class',
  expected: 'each node has its own variable; then this failure disappears',
  because: 'all nodes of a check run in one process, so that variable exists only once',
  place: { file, symbol: TOP },
});
