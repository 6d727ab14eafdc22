/** Follows the third hint word for word. */
import type { Entry, Report, Rule } from '#given/lab-09-merge-quarantine';

export function merge(held: readonly Entry[], batch: readonly Entry[], standing: Rule): Report {
  // Split the batch into entries that the node had and new ones. The second answer of standing says which new ones
  // count. Older entries that are in the first answer, and not in the second, are displaced.
  const had = batch.filter((entry) => held.some(({ id }) => id === entry.id));
  const fresh = batch.filter((entry) => !had.includes(entry));
  const [first, second] = [standing(held), standing(held.concat(fresh))];
  const idsOf = (entries: readonly Entry[]) => entries.map(({ id }) => id);
  return {
    accepted: idsOf(fresh).filter((id) => second.has(id)),
    quarantined: idsOf(fresh).filter((id) => !second.has(id)),
    duplicates: idsOf(had),
    displaced: idsOf(held).filter((id) => first.has(id) && !second.has(id)),
  };
}
