/** Each function of this lab calls the one before. A mistake with an unusual input costs points only where it is made. */
import { Unfinished } from '#checkpoint';
import { quietly } from '#labs/harness/grading/child/printed.ts';

/** Whether something that an earlier check judges is wrong, or throws. Code that is not written yet is not wrong. */
export const failsEarlier = (isRight: () => boolean): boolean => {
  try {
    return !quietly(isRight);
  } catch (error) {
    return (error as Error | undefined)?.name !== Unfinished.name;
  }
};
