/** The data that gossip's log keeps about one record: its position in the hash graph. The body stays in the store. */
import type { VectorClock } from '#contracts/clock.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { Tip } from '#contracts/knowledge.ts';
import { linksOf } from '#contracts/records.ts';
import { ofRecord } from './vector-clock.ts';

export interface LogEntry {
  readonly id: RecordId;
  readonly author: Did;
  readonly sequence: number;
  readonly previous: RecordId | null;
  readonly parents: readonly RecordId[];
  readonly depth: number;
  /** The records in the log that link to this one, as `previous` or as a parent. */
  dependents: readonly RecordId[];
}

/** Compares two tips (last records of a chain) by sequence, and then by id. */
export const bySequence = (left: Tip, right: Tip): number =>
  left.sequence - right.sequence || (left.id < right.id ? -1 : 1);

/** The vector clock of a record, computed from its ancestors in the log. Undefined if the record is not in the log. */
export const clockOf = (
  id: RecordId,
  entryOf: (id: RecordId) => LogEntry | undefined,
): VectorClock | undefined => {
  const start = entryOf(id);
  if (!start) return undefined;
  // This visits every ancestor, which is slow. Receiving a record never calls it.
  const seen = new Set<RecordId>([id]);
  const counts = new Map<Did, number>();
  for (const each of seen) {
    const entry = entryOf(each);
    if (!entry) continue;
    counts.set(entry.author, Math.max(entry.sequence, counts.get(entry.author) ?? 0));
    for (const link of linksOf(entry)) seen.add(link);
  }
  return ofRecord(start.author, start.sequence, [counts satisfies VectorClock]);
};
