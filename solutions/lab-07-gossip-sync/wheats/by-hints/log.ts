/** The log, written from the third hint. */
import type { VectorClock } from '#contracts/clock.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { CreateTopicLog } from '#contracts/knowledge.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { createView, fold, linksOf } from '#given';
import { ofRecord } from './clock.ts';

// missing: the ids of linksOf that the log lacks, each once.
// add: refuse an entry that the log has, that has a missing parent, or that does not fit. It fits if previous is
// by the same author and has the number before (null for number 1), and if all parents are by other authors.
// clock: for each author the largest number in the log. Without gaps this is enough.
export const create: CreateTopicLog = (topic) => {
  const held = new Map<RecordId, SignedRecord>();
  const all = () => [...held.values()];
  const missing = (record: SignedRecord) => [
    ...new Set(linksOf(record).filter((id) => !held.has(id))),
  ];

  return {
    ...createView(topic, all),
    get count() {
      return held.size;
    },
    has: (id) => held.has(id),
    missing,
    add(record) {
      const { id, author, sequence, previous, parents } = record;
      if (held.has(id) || missing(record).length > 0) return false;
      const before = previous === null ? undefined : held.get(previous);
      const follows =
        sequence === 1
          ? previous === null
          : before?.author === author && before.sequence === sequence - 1;
      if (!follows || parents.some((parent) => held.get(parent)!.author === author)) return false;
      held.set(id, record);
      return true;
    },
    clock() {
      const clock = new Map<Did, number>();
      for (const { author, sequence } of all())
        clock.set(author, Math.max(sequence, clock.get(author) ?? 0));
      return clock;
    },
    clockOf: (id) =>
      fold<VectorClock>(all(), ({ author, sequence }, below) =>
        ofRecord(author, sequence, below),
      ).get(id),
  };
};
