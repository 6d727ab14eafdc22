/**
 * Answers: a peer has sent its filter, and you have a log.
 *
 * A node can store an entry only if it has all parents of the
 * entry (`links`).
 */
import { todo } from '#checkpoint';
import type { Entry, Filter } from '#given/lab-08-pull-protocol';
import { has } from './filter.ts';

/**
 * 08.5 and 08.6 The entries of your log that the peer certainly lacks,
 * each once, in topological order: parents first. The log is in such an
 * order too, and has the parents of all its entries.
 *
 * Call `has(filter, id)` to look an id up, so that a slip in reading
 * bits costs only the points of 08.3. An entry that the peer lacks can
 * be a false positive of its filter. The filter has no false negatives.
 *
 * Very many paths can lead from an entry to an ancestor: too many to
 * follow each of them.
 */
export const unseen = (
  log: readonly Entry[],
  filter: Filter,
): readonly Entry[] => {
  return todo('08.5');
};

/**
 * 08.7 The entries that one answer contains, from the front of the
 * list. The peer asks again for the rest.
 *
 * Together they have at most `bytesMax` bytes. The answer ends before
 * the first entry that does not fit. There is one exception, so that
 * each answer brings the peer forward: a first entry above the budget
 * is sent alone.
 */
export const portion = (
  entries: readonly Entry[],
  bytesMax: number,
): readonly Entry[] => {
  return todo('08.7');
};
