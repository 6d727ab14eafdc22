/**
 * A variable at the top of a file is one for all nodes of a world, as it never is in a network. Such a fault
 * shows itself far from its cause. So a schedule that breaks a law is played again with a copy of the code
 * for each node: what does not happen then comes of such a variable.
 */
import { TOP, type Finding } from '#checkpoint';
import { quietly } from './hearing.ts';

/** The run; if it breaks a law that it keeps with a copy of the code for each node, it says so. */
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

/** The finding of a run that comes of a shared variable. */
export const whySharing = (finding: Finding, file: string): Finding => ({
  ...finding,
  diagnosis: 'shares-between-nodes',
  headline: 'The nodes share a variable outside `create`, or static in a class',
  expected: 'each node has its own variable; then this failure disappears',
  because: 'all nodes of a check run in one process, so that variable exists only once',
  place: { file, symbol: TOP },
});
