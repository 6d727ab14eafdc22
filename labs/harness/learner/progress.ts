/** Determines a learner's progress in a lab. A stored result counts only while the files are those that were graded. */
import type { Lab } from '#labs/catalog.ts';
import type { CommandContext } from '../context/context.ts';
import { isWorkLeft } from '../context/earlier.ts';
import type { Places } from '../context/places.ts';
import { seedIn } from '../context/seed.ts';
import type { LabProgress } from '../context/state.ts';
import { diskFiles } from '../grading/node/files.ts';
import { isStubIn } from '../context/folder.ts';
import { findSpelled } from '../grading/spelling.ts';
import { hashOfFiles } from './last-grading.ts';

export interface Progress extends LabProgress {
  /** The files are new, or have changed since the verdicts were given. */
  readonly isUngraded?: boolean;
}

export type LabStatus = 'yours' | 'gave up' | 'stub' | 'begun';

/** Returns the status according to the last grading. Work that was never graded is `begun`. */
export const statusOf = (progress: Progress): LabStatus => {
  const { verdicts, points = 0, gaveUp = false, problem, isUngraded } = progress;
  if (problem) return gaveUp ? 'gave up' : 'begun';
  const found = Object.values(verdicts ?? {});
  if (found.length > 0 && found.every((verdict) => verdict === 'pass')) return 'yours';
  if (gaveUp) return 'gave up';
  const untouched = found.every((verdict) => verdict === 'unfinished' || verdict === 'pass');
  return points === 0 && untouched && !isUngraded ? 'stub' : 'begun';
};

/** Returns a fingerprint that changes with the learner's code and with the seed of their questions. */
export const fingerprintOf = ({ learners }: Places, lab: Lab): string =>
  `${hashOfFiles(learners(lab))} ${seedIn(learners(lab))}`;

/** Whether the learner has a file of this lab that is no stub, of this release or of an earlier one. */
export const hasWork = (places: Places, lab: Lab): boolean => {
  const folder = places.learners(lab);
  const isWritten = (name: string): boolean =>
    findSpelled(diskFiles, folder, name) !== undefined && !isStubIn(folder, places.stub(lab), name);
  try {
    return isWorkLeft(places, lab) || lab.files.some(isWritten);
  } catch {
    // The files cannot be read. A grading will report why.
    return true;
  }
};

const isGraded = (stored: LabProgress, places: Places, lab: Lab): boolean => {
  if (stored.files !== undefined) return stored.files === fingerprintOf(places, lab);
  // Earlier releases stored a hash of the folder, if at all, only in the outcome of a check that did not pass.
  const [outcome] = Object.values(stored.lastGrading?.outcomes ?? {});
  if (outcome) return outcome.files === hashOfFiles(places.learners(lab));
  return statusOf({ ...stored, gaveUp: false }) !== 'stub';
};

/**
 * Returns the progress for the current files. The stored result is kept, so files that are restored get their points
 * back.
 */
export const progressOf = (
  lab: Lab,
  { places, state }: Pick<CommandContext, 'places' | 'state'>,
): Progress => {
  const stored = state.progress(lab.name);
  if (!hasWork(places, lab)) {
    return { ...stored, verdicts: {}, points: 0, problem: '', earlier: undefined };
  }
  return isGraded(stored, places, lab) ? stored : { ...stored, isUngraded: true };
};
