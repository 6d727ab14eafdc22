/** Every conflicting entry counts, so nobody who was paid loses anything. The author is stopped. */
import type { Entry } from '#given/lab-09-merge-quarantine';

const isRival = (one: Entry, other: Entry): boolean =>
  one !== other && one.author === other.author && one.previous === other.previous;

export const forksIn = (entries: readonly Entry[]): readonly (readonly string[])[] => {
  const forks = new Map<string, string[]>();
  for (const entry of entries) {
    const rivals = entries.filter((other) => isRival(entry, other));
    const ids = [entry, ...rivals].map(({ id }) => id).sort();
    if (rivals.length > 0) forks.set(ids[0]!, ids);
  }
  return [...forks.values()];
};

export function standing(entries: readonly Entry[]): Set<string> {
  const byId = new Map(entries.map((entry) => [entry.id, entry]));
  const rivals = new Set(forksIn(entries).flat());
  const counts = ({ previous }: Entry): boolean =>
    previous === null || (!rivals.has(previous) && counts(byId.get(previous)!));
  return new Set(entries.filter(counts).map(({ id }) => id));
}
