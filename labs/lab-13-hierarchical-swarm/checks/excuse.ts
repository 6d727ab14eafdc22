/** A function is not charged for a mistake of a function that it calls, because that one has a check of its own. */
import { quietly } from '#labs/harness/grading/child/printed.ts';

/** Whether `isWrong` returns true or throws. What the learner's code prints meanwhile is not shown. */
export const fails = (isWrong: () => boolean): boolean => {
  try {
    return quietly(isWrong);
  } catch {
    return true;
  }
};

/** What `observe` returns or throws; or null if that is a failure for which another check is red. */
export const unlessExcused = <Seen>(
  observe: () => Seen,
  isWrong: (seen: Seen) => boolean,
  isExcused: () => boolean,
): Seen | null => {
  try {
    const seen = observe();
    return isWrong(seen) && isExcused() ? null : seen;
  } catch (error) {
    if (isExcused()) return null;
    throw error;
  }
};
