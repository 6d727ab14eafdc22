/**
 * Fragmentation: a long message becomes several messages that each fit a frame.
 *
 * Gossip gives messages of any length. A message on a link has a limit of records and ids, and a frame has a limit of
 * bytes. The fragments contain everything once, in the same order.
 */
import type { Json } from '#contracts/identifiers.ts';
import { BATCH_MAX, sizeOf, type TopicMessage } from '#contracts/messages.ts';

/** Bytes of records in one fragment: half of what a frame may hold, so that one more record fits. */
export const FRAGMENT_BYTES_MAX = 524_288;

/** Cuts a list into runs of at most BATCH_MAX items and PART_BYTES_MAX bytes; one item always fits. */
const cut = <Item>(
  items: readonly Item[],
  bytesOf: (item: Item) => number,
): (readonly Item[])[] => {
  // Most messages have one record. To measure it would mean to encode it.
  if (items.length === 1) return [items];
  const runs: Item[][] = [];
  let run: Item[] = [];
  let bytes = 0;
  for (const item of items) {
    const size = bytesOf(item);
    if (run.length === 0 || run.length >= BATCH_MAX || bytes + size > FRAGMENT_BYTES_MAX) {
      runs.push((run = []));
      bytes = 0;
    }
    run.push(item);
    bytes += size;
  }
  return runs;
};

/** Records and ids side by side, as many of each as one fragment may hold; at least one fragment. */
const sideBySide = <Id>(records: readonly Json[], ids: readonly Id[]) => {
  const [recordRuns, idRuns] = [cut(records, sizeOf), cut(ids, () => 0)];
  return Array.from({ length: Math.max(1, recordRuns.length, idRuns.length) }, (_, index) => ({
    records: recordRuns[index] ?? [],
    ids: idRuns[index] ?? [],
  }));
};

/**
 * The fragments of a message, in order; itself if it is short enough. Of an answer to a pull only the last
 * fragment is `done`, and has the fields that belong to the whole answer. A Digest and a PullRequest are never cut.
 */
export const fragmentsOf = (message: TopicMessage): readonly TopicMessage[] => {
  switch (message.type) {
    case 'announce':
      return sideBySide(message.records, message.ids).map((fragment) => ({
        ...message,
        ...fragment,
      }));
    case 'request':
      return sideBySide([], message.ids).map(({ ids }) => ({ ...message, ids }));
    case 'response':
      return sideBySide(message.records, message.missing).map(({ records, ids }) => ({
        ...message,
        records,
        missing: ids,
      }));
    case 'pull-response': {
      const { cursor, skipped, differing, ...head } = message;
      const tail = {
        ...(cursor !== undefined && { cursor }),
        ...(skipped && { skipped }),
        ...(differing && { differing }),
      };
      return sideBySide(message.records, []).map(({ records }, index, { length }) => {
        const isLast = index === length - 1;
        return { ...head, records, done: message.done && isLast, ...(isLast && tail) };
      });
    }
    case 'digest':
    case 'pull-request':
      return [message];
  }
};
