/** The plain solution: one pass through the log, which has parents first. */
import type { Entry, Filter } from '#given/lab-08-pull-protocol';
import { has } from './filter.ts';

export const unseen = (log: readonly Entry[], filter: Filter): readonly Entry[] => {
  const missing = new Set<string>();
  return log.filter(({ id, links }) => {
    if (has(filter, id) && !links.some((link) => missing.has(link))) return false;
    missing.add(id);
    return true;
  });
};

export const portion = (entries: readonly Entry[], bytesMax: number): readonly Entry[] => {
  let bytes = 0;
  return entries.filter((entry, index) => {
    bytes += entry.bytes;
    return index === 0 || bytes <= bytesMax;
  });
};
