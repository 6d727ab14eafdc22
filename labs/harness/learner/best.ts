/**
 * Reads and updates the learner's personal best for a lab's figure, the number that the lab invites them to improve.
 */
import type { Lab } from '#labs/catalog.ts';
import { editionOf } from '../context/edition.ts';
import type { Best, StateFile } from '../context/state.ts';
import type { Result } from '../grading/result.ts';
import { newBestOf } from '../verdict/figure.ts';

/** Returns the stored best. One that another edition of the checks has measured is not comparable, and is ignored. */
export const bestOf = (lab: Lab, state: StateFile): Best | undefined => {
  const { best } = state.progress(lab.name);
  return typeof best?.value === 'number' && best.edition === editionOf(lab.name) ? best : undefined;
};

/** Stores the figure of this result, if it is the first one or beats the best. */
export const keepBest = (lab: Lab, result: Result, state: StateFile): void => {
  const best = newBestOf(result, bestOf(lab, state), editionOf(lab.name));
  if (best) state.update(lab.name, { best });
};
