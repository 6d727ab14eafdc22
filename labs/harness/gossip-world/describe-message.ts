/**
 * Describes the messages of a simulated run of lab 07 (gossip sync), with the names of nodes and entries in place of
 * DIDs and ids.
 */
import type { RecordId } from '#contracts/identifiers.ts';
import type { TopicMessage } from '#contracts/messages.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { nameOf } from './entries.ts';
import type { Counters, Entry, Said } from './run.ts';

/** A version vector with the names of its authors as keys. */
export const countersOf = (clock: Iterable<readonly [unknown, unknown]>): Counters =>
  Object.fromEntries([...clock].map(([did, count]) => [nameOf(did), Number(count)]));

/** Splits the answer to a pull into pieces, as a node does when the answer does not fit into one frame. */
export const piecesOf = (message: TopicMessage, pieceMax: number): readonly TopicMessage[] => {
  if (message.type !== 'pull-response' || message.records.length <= pieceMax) return [message];
  const { records, done } = message;
  return Array.from({ length: Math.ceil(records.length / pieceMax) }, (_, index) => {
    const end = (index + 1) * pieceMax;
    const piece = records.slice(index * pieceMax, end);
    return { ...message, records: piece, done: done && end >= records.length };
  });
};

/** Returns the content of a message as plain JSON. By default a record is named by the id that it states. */
export const describeMessage = (
  message: TopicMessage,
  entryOf: (id: unknown) => Entry,
  recordOf = ({ id }: SignedRecord): Entry => entryOf(id),
): Said => {
  const { type } = message;
  const named = (ids: readonly RecordId[]) => ids.map((id) => entryOf(id));
  const whole = (claims: readonly unknown[]) =>
    claims.map((claim) => {
      const id = (claim as { readonly id?: unknown } | null)?.id;
      return id === undefined ? '(malformed)' : recordOf(claim as SignedRecord);
    });
  const nothing = { type, entries: [], ids: [] };
  switch (message.type) {
    case 'announce':
      return { type, entries: whole(message.records), ids: named(message.ids) };
    case 'request':
      return { ...nothing, ids: named(message.ids) };
    case 'response':
      return { type, entries: whole(message.records), ids: named(message.missing) };
    case 'digest':
      return { ...nothing, clock: countersOf(Object.entries(message.clock)) };
    case 'pull-request': {
      const ranges = message.ranges.map(
        ({ author, from, to }) => `${nameOf(author)} ${from}..${to}`,
      );
      const { nonce, filter, claims } = message;
      const otherwise = filter
        ? `all that is not in its filter of ${filter.count === 1 ? '1 entry' : `${filter.count} entries`}`
        : claims && 'all that differs under the prefixes of its ids';
      return { ...nothing, ranges, nonce, ...(otherwise && { otherwise }) };
    }
    case 'pull-response': {
      const { records, truncated, nonce, done, differing = [], waitMs } = message;
      const otherwise =
        waitMs === undefined
          ? differing.length > 0 && `${differing.length} prefixes under which they differ`
          : `nothing for ${waitMs / 1_000} s`;
      return {
        ...nothing,
        entries: whole(records),
        truncated,
        nonce,
        done,
        ...(otherwise !== false && { otherwise }),
      };
    }
  }
};
