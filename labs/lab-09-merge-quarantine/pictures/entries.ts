/**
 * The parts that the graphs of lab 09 (merge and quarantine) share: the legend, parts of captions, and a box for each
 * entry of a history.
 */
import { expectedBy } from '#labs/harness/checks/entry-graph.ts';
import type { Located } from '#labs/harness/checks/located.ts';
import type { Box } from '#reference/picture/drawing.ts';
import type { History } from '../checks/counting.ts';
import { afterRival, rivalsIn } from '../checks/histories.ts';
import { families, type Entry } from '../given.ts';

export const LEGEND = { good: 'counts', off: 'does not count' };

export const ARROWS =
  "Arrows point to the author's previous entry and to parents by other authors.";

/** A sentence for the end of a caption, if the code got other ids than those that are drawn. */
export const idsText = ({ isHashed, twins }: Omit<History, 'entries'>): string => {
  if (twins) return ` The code got two ids that are equal for ${twins.how}.`;
  return isHashed ? ' The code got hashes in place of these ids.' : '';
};

/**
 * Makes a box for each entry, with its relation to a fork and its `details`. The boxes are sorted by name, so the order
 * of the list does not affect the drawing.
 */
export const boxesOf = (
  entries: readonly Entry[],
  located: Located | undefined,
  details: (entry: Entry, index: number) => Partial<Box>,
): readonly Box[] => {
  const [rivals, after] = [rivalsIn(entries), afterRival(entries)];
  const boxes = entries.map((entry, index): Box => {
    const { id, previous, parents } = entry;
    const { lines = [], ...rest } = details(entry, index);
    return {
      name: id,
      parents: previous === null ? parents : [previous, ...parents],
      lines: [
        ...(rivals.has(id) ? ['conflicting'] : []),
        ...(after.has(id) ? ['after a fork'] : []),
        ...lines,
      ],
      wrong: located?.entry === id ? expectedBy(located) : undefined,
      ...rest,
    };
  });
  return boxes.toSorted((left, right) =>
    left.name.localeCompare(right.name, 'en', { numeric: true }),
  );
};

/** Two conflicting entries of the fork that this entry is in, or comes after. */
export const forkAt = (entries: readonly Entry[], id = ''): readonly string[] => {
  const rival = afterRival(entries).get(id) ?? id;
  const family = families(entries).find((each) => each.some((entry) => entry.id === rival)) ?? [];
  return [...new Set([rival, ...family.map((entry) => entry.id)])].slice(0, 2);
};
