/** A slip is charged once: a check leaves out a failure that another red check explains. */
import type { Parts } from '#checkpoint';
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

/** Asks once for each program, because a slip can spoil many inputs. */
export const askedOnce = (ask: (load: () => Parts) => boolean): typeof ask => {
  const answers = new WeakMap<() => Parts, boolean>();
  return (load) => answers.get(load) ?? answers.set(load, ask(load)).get(load)!;
};

/** What a pass says about the inputs that were left out. */
export const leftOutText = (observations: readonly unknown[]): string => {
  const count = observations.filter((seen) => seen === null).length;
  return count === 0 ? '' : `; ${count} left out until the other checks pass`;
};
