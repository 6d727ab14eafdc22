/** Forks: two entries that one author signed after the same entry. */
import { families, type Entry } from '#given/lab-09-merge-quarantine';

export const forksIn = (entries: readonly Entry[]): readonly (readonly string[])[] =>
  families(entries)
    .filter((family) => family.length > 1)
    .map((family) => family.map(({ id }) => id));

/** Of conflicting entries, the one with the smallest id counts. */
export const standing = (entries: readonly Entry[]): ReadonlySet<string> => {
  const forks = forksIn(entries);
  const rivals = new Set(forks.flat());
  const winners = new Set(forks.map((fork) => fork.toSorted()[0]));
  const previousOf = new Map(entries.map(({ id, previous }) => [id, previous]));
  const isAfterFork = ({ previous }: Entry): boolean => {
    let id = previous;
    while (id !== null && !rivals.has(id)) id = previousOf.get(id)!;
    return id !== null;
  };
  const counting = entries.filter(
    (entry) => !isAfterFork(entry) && (winners.has(entry.id) || !rivals.has(entry.id)),
  );
  return new Set(counting.map(({ id }) => id));
};
