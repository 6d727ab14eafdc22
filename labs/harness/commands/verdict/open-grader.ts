/**
 * Opens the real grader for the commands of `npm run lab`. This file is separate from grader.ts because it loads the
 * bundler.
 */
import { createGrader } from '../../grading/grade.ts';
import type { OpenGrader } from './grader.ts';
import type { Subject } from '#labs/harness/context/places.ts';

/** What the grader reads: a folder with its sandbox, or the reference's files. */
export const sourceOf = ({ folder, sandbox }: Subject) =>
  folder === undefined ? ({ reference: true } as const) : { folder, ...(sandbox && { sandbox }) };

export const openGrader: OpenGrader = async (grading) => {
  const { lab, subject, seed, ownSeed, debug, check, others = [] } = grading;
  const grader = createGrader({
    lab,
    subject: subject.name,
    debug,
    others,
    ...sourceOf(subject),
  });
  const { withProgress = false, showsOneFailure = false } = grading;
  const which = check === undefined ? { showsOneFailure } : { checks: [check] };
  const terms = { seed, ownSeed, withProgress, ...which };
  return {
    grade: (watching) => grader.grade({ ...terms, ...watching }),
    prepare: grader.prepare,
    close: grader.close,
  };
};
