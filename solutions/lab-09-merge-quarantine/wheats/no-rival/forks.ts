/** No conflicting entry counts: whoever equivocates has paid nobody with either. */
import { families, type Entry } from '#given/lab-09-merge-quarantine';

export const forksIn = (entries: readonly Entry[]): readonly (readonly string[])[] => {
  const forks: string[][] = [];
  for (const family of families(entries)) {
    if (family.length > 1) forks.push(family.map(({ id }) => id));
  }
  return forks;
};

/** Grows from the first entries: an entry counts if it conflicts with none, and if the one before it counts. */
export const standing = (entries: readonly Entry[]): ReadonlySet<string> => {
  const single = families(entries).flatMap((family) => (family.length === 1 ? family : []));
  const counting = new Set<string>();
  for (let size = -1; size < counting.size;) {
    size = counting.size;
    for (const { id, previous } of single) {
      if (previous === null || counting.has(previous)) counting.add(id);
    }
  }
  return counting;
};
