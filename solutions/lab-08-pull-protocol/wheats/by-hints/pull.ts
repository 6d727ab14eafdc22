/** Follows the third hints word for word. */
import type { Entry, Filter } from '#given/lab-08-pull-protocol';
import { has } from './filter.ts';

export function unseen(log: readonly Entry[], filter: Filter): readonly Entry[] {
  const kept: Entry[] = [];
  const missing = new Set<string>();
  // Go through the log from the front, and keep each entry that the filter does not have. Do not sort.
  for (const entry of log) {
    // Remember the ids that are missing. An entry is missing if the filter does not have it, or if one of its parents
    // is missing.
    if (!has(filter, entry.id) || entry.links.some((parent) => missing.has(parent))) {
      missing.add(entry.id);
      kept.push(entry);
    }
  }
  return kept;
}

export function portion(entries: readonly Entry[], bytesMax: number): readonly Entry[] {
  // Take entries from the front as long as the sum is not above the budget. The first entry always belongs to the
  // answer.
  let [count, sum] = [0, 0];
  while (count < entries.length && (sum += entries[count]!.bytes) <= bytesMax) count += 1;
  return entries.slice(0, Math.max(1, count));
}
