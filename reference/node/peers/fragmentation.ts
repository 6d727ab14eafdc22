/**
 * Splits a long gossip message into several messages that each fit into a frame.
 *
 * The gossip layer produces messages of any length. But a message on a connection has a limit on its records and ids,
 * and a frame has a limit on its bytes. The fragments contain every record and id once, in the original order.
 */
import type { Json } from '#contracts/identifiers.ts';
import { BATCH_MAX, sizeOf, type TopicMessage } from '#contracts/messages.ts';

/**
 * The maximum number of bytes of records in one fragment. It is half the size of a frame, so that one more record fits.
 */
export const FRAGMENT_BYTES_MAX = 524_288;

/**
 * Splits a list into runs of at most `BATCH_MAX` items and `FRAGMENT_BYTES_MAX` bytes. A larger item gets its own run.
 */
const cut = <Item>(
  items: readonly Item[],
  bytesOf: (item: Item) => number,
): (readonly Item[])[] => {
  // Most messages have one record. Its size is not measured, because that would require encoding it.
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

/** Distributes records and ids over fragments, with as many of each as a fragment may hold. Returns at least one. */
const sideBySide = <Id>(records: readonly Json[], ids: readonly Id[]) => {
  const [recordRuns, idRuns] = [cut(records, sizeOf), cut(ids, () => 0)];
  return Array.from({ length: Math.max(1, recordRuns.length, idRuns.length) }, (_, index) => ({
    records: recordRuns[index] ?? [],
    ids: idRuns[index] ?? [],
  }));
};

/**
 * Returns the fragments of a message, in order. A short message has one fragment. In a pull response, only the last
 * fragment can be `done`, and only it has the fields that describe the whole response. A `Digest` and a `PullRequest`
 * are never split.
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
