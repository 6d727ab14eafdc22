/**
 * The log of one topic: the entries that this node stores.
 *
 * Entries arrive in any order, and not all of them fit. After every call, the log has only entries that fit
 * (see `add`), each of them once and unchanged.
 *
 * The lab page lists the fields of an entry. The code calls an entry a record.
 */
import { todo } from '#checkpoint';
import type { VectorClock } from '#contracts/clock.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import type { CreateTopicLog } from '#contracts/knowledge.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { ofRecord } from './clock.ts';
import { createView, fold, linksOf } from '#given';

export const create: CreateTopicLog = (topic) => {
  /** The entries by id, in the order in which they entered. */
  const held = new Map<RecordId, SignedRecord>();
  const all = () => [...held.values()];

  /** 07.4 The ids of the entry's parents that the log lacks, `previous` included. No id comes twice. */
  const missing = (record: SignedRecord): readonly RecordId[] => todo('07.4');

  return {
    ...createView(topic, all),
    get count() {
      return held.size;
    },
    has: (id) => held.has(id),
    missing,

    /**
     * 07.4 Offers an entry to the log. True: this call has added it. False: nothing has changed.
     *
     * An entry fits if all of this is true:
     *
     *   - The log has all its parents, `previous` included.
     *   - Number 1 has no `previous`: it is null. The `previous` of every other entry is by the same author and
     *     has the number before.
     *   - All its `parents` are by other authors.
     *
     * The signature was checked before. It proves who wrote the entry, and not that the entry fits. An author
     * can also sign two different entries with one number (a fork). If both fit, the log keeps both.
     */
    add: (record) => todo('07.4'),

    /**
     * 07.4 The version vector. A counter n says: this log has the entries 1 to n of this author, and no later one. Two
     * entries with one number count once.
     */
    clock: () => todo('07.4'),

    /** Given: the vector of one entry, by your `ofRecord`. */
    clockOf: (id) =>
      fold<VectorClock>(all(), ({ author, sequence }, below) =>
        ofRecord(author, sequence, below),
      ).get(id),
  };
};
