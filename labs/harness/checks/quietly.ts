/** Hides the console output of extra calls to the learner's code, which are not part of a check's input. */
import { quietly } from '../world/hearing.ts';

export { quietly };

/** Runs a test with its console output hidden, and returns its result. An exception counts as false. */
export const passesQuietly = (test: () => boolean): boolean => {
  try {
    return quietly(test);
  } catch {
    return false;
  }
};
