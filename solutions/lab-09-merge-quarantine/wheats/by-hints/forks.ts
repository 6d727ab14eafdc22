/** Follows the third hints word for word, and decides by the ids: the largest one counts. */
import { families, type Entry } from '#given/lab-09-merge-quarantine';

export function forksIn(entries: readonly Entry[]): string[][] {
  // Take the families with more than one entry, and return the ids of each.
  return families(entries).flatMap((family) =>
    family.length > 1 ? [family.map(({ id }) => id)] : [],
  );
}

export function standing(entries: readonly Entry[]): Set<string> {
  const forks = forksIn(entries);
  // Decide each fork by something in the entries themselves: by comparing their ids with <, or by the fact that there
  // are several. Do not use the position in the list, and remember nothing from one call to the next.
  const losers = forks.flatMap((fork) => fork.filter((id) => fork.some((other) => id < other)));
  // Collect the ids of all conflicting entries. For each entry, follow previous back to the first entry. If a
  // conflicting entry is on the way, the entry does not count. Choose among conflicting entries by these alone: what
  // comes after them must not decide.
  const conflicting = forks.flat();
  const counting = new Set<string>();
  for (const entry of entries) {
    // For each entry, look at the chain of its own author only: the entry itself, and what previous leads to. parents
    // play no part.
    let isLost = losers.includes(entry.id);
    for (
      let id = entry.previous;
      id !== null;
      id = entries.find((each) => each.id === id)!.previous
    ) {
      if (conflicting.includes(id)) isLost = true;
    }
    if (!isLost) counting.add(entry.id);
  }
  return counting;
}
