/** The learner's best figure in a lab. */
import type { Lab } from '#labs/catalog.ts';
import { editionOf } from '../context/edition.ts';
import type { Best, StateFile } from '../context/state.ts';
import type { Result } from '../grading/result.ts';

/** A best that other checks have measured cannot be compared, so it does not count. */
export const bestOf = (lab: Lab, state: StateFile): Best | undefined => {
  const { best } = state.progress(lab.name);
  return typeof best?.value === 'number' && best.edition === editionOf(lab.name) ? best : undefined;
};

/** Stores the figure of this result, if it is the first one or beats the best. */
export const keepBest = (lab: Lab, { checks, code }: Result, state: StateFile): void => {
  const figure = checks.find((check) => check.figure)?.figure;
  if (!figure) return;
  const { value, price, better } = figure;
  const before = bestOf(lab, state)?.value;
  if (before === undefined || (better === 'less' ? value < before : value > before)) {
    state.update(lab.name, { best: { value, price, before, code, edition: editionOf(lab.name) } });
  }
};
