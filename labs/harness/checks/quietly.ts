/** For calls of the learner's code beside the input of a check: what they print is not shown. */
import { quietly } from '../world/hearing.ts';

export { quietly };

/** Whether the test returns true. Code that throws has not passed. */
export const passesQuietly = (test: () => boolean): boolean => {
  try {
    return quietly(test);
  } catch {
    return false;
  }
};
