/** The order in which test files start. It changes how long a run takes, and no result. */
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/**
 * Starts these files first, in this order, and then the others in the order of vitest. In a new clone, vitest knows only
 * the sizes of the files: a short file with a long test would start last, and leave a core idle.
 */
export const startingWith = (files: readonly string[]): typeof BaseSequencer => {
  const placeOf = ({ moduleId }: TestSpecification): number => {
    const place = files.findIndex((file) => moduleId.endsWith(`/${file}`));
    return place === -1 ? files.length : place;
  };
  return class extends BaseSequencer {
    override async sort(all: TestSpecification[]): Promise<TestSpecification[]> {
      return (await super.sort(all)).toSorted((left, right) => placeOf(left) - placeOf(right));
    }
  };
};
