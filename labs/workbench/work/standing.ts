/** Works out a learner's progress in each lab of the workbench, and the lab in which they stopped. */
import type { LabEntry } from '../data.ts';
import type { Learner } from './learner.ts';
import { hashOfTexts, isBegun } from './work.ts';

export interface Standing {
  /** The progress as text, such as `not begun` or `40 of 100 points`. */
  readonly words: string;
  /** The share of the points, from 0 to 1. It is undefined before the first check. */
  readonly share?: number;
  /** Whether all checks passed that a browser can run. */
  readonly isPassed?: boolean;
  /** Whether the files are known to have changed since the last check. */
  readonly isOld?: boolean;
}

export const standingOf = (learner: Learner, lab: LabEntry): Standing => {
  const work = learner.workOf(lab);
  if (!isBegun(work, lab.stub)) return { words: 'not begun' };
  const { score, checked, needsTerminal = false } = learner.progressOf(lab);
  if (score === undefined) return { words: 'not checked' };
  const [points, pointsMax] = score.split(' of ').map(Number.parseFloat);
  const share = points! / pointsMax!;
  return {
    words: needsTerminal ? `${score}; the rest needs the terminal` : score,
    share,
    isPassed: share === 1 || needsTerminal,
    isOld: checked !== undefined && checked !== hashOfTexts(work.files),
  };
};

export const begunAmong = (learner: Learner, labs: readonly LabEntry[]): LabEntry[] =>
  labs.filter((lab) => isBegun(learner.workOf(lab), lab.stub));

/**
 * Returns the lab that was last edited or checked. If the storage does not name it, this is the last begun lab that is
 * not passed, or else the last begun lab.
 */
export const labToContinue = (
  learner: Learner,
  labs: readonly LabEntry[],
): LabEntry | undefined => {
  const begun = begunAmong(learner, labs);
  return (
    labs.find(({ name }) => name === learner.profile.lab) ??
    begun.findLast((lab) => !standingOf(learner, lab).isPassed) ??
    begun.at(-1)
  );
};
