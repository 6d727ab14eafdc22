/** Asks about each entry and, through its parents, about its whole causal history. */
import type { Entry, Filter } from '#given/lab-08-pull-protocol';
import { has } from '../../filter.ts';

export const unseen = (log: readonly Entry[], filter: Filter): readonly Entry[] => {
  const entries = new Map(log.map((entry) => [entry.id, entry]));
  const known = new Map<string, boolean>();
  const isMissing = (id: string): boolean => {
    const before = known.get(id);
    if (before !== undefined) return before;
    const links = entries.get(id)?.links ?? [];
    const missing = !has(filter, id) || links.some((link) => isMissing(link));
    known.set(id, missing);
    return missing;
  };
  return log.filter(({ id }) => isMissing(id));
};

export const portion = (entries: readonly Entry[], bytesMax: number): readonly Entry[] => {
  const sent: Entry[] = [];
  let left = bytesMax;
  for (const entry of entries) {
    if (sent.length > 0 && entry.bytes > left) break;
    sent.push(entry);
    left -= entry.bytes;
  }
  return sent;
};
