/**
 * The other way of the third hint for 09.2: the number of conflicting entries decides. Two can be an accident, so one of
 * them counts. Of more, none does. This meets the harder goal of 09.4.
 */
import { families, type Entry } from '#given/lab-09-merge-quarantine';

export const forksIn = (entries: readonly Entry[]): readonly (readonly string[])[] =>
  families(entries)
    .map((family) => family.map(({ id }) => id))
    .filter((ids) => ids.length > 1);

export const standing = (entries: readonly Entry[]): ReadonlySet<string> => {
  const groups = families(entries);
  const counting = new Set<string>();
  const goOnAfter = (previous: string | null): void => {
    for (const family of groups.filter(([first]) => first!.previous === previous)) {
      const [smallest] = family.map(({ id }) => id).toSorted();
      if (family.length <= 2) counting.add(smallest!);
      if (family.length === 1) goOnAfter(smallest!);
    }
  };
  goOnAfter(null);
  return counting;
};
