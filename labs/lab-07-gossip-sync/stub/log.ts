/**
 * Step 1, order: the log, which has the entries that this node stores.
 * No function changes an entry.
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

  /**
   * 07.4 The ids of the entry's parents that the log lacks, each once.
   * `linksOf(record)` lists all its parents.
   */
  const missing = (record: SignedRecord): readonly RecordId[] =>
    todo('07.4');

  /**
   * Given: whether an entry continues its author's chain. The log must
   * have its parents.
   */
  const fits = ({
    author,
    sequence,
    previous,
    parents,
  }: SignedRecord): boolean => {
    const before = previous === null ? undefined : held.get(previous);
    if (before && before.author !== author) return false;
    const others = parents.every(
      (id) => held.get(id)?.author !== author,
    );
    return others && sequence === (before?.sequence ?? 0) + 1;
  };

  return {
    ...createView(topic, all),
    get count() {
      return held.size;
    },
    has: (id) => held.has(id),
    missing,

    /**
     * 07.4 Offers an entry. It enters once, only after its parents, and
     * only if it `fits`.
     *
     * True: this call has added it. False: nothing has changed.
     */
    add: (record) => todo('07.4'),

    /**
     * 07.4 The version vector of the log. Two entries can have the same
     * number, such as ann#1 and ann#1b. Both enter, at any time, and
     * they count once.
     */
    clock: () => todo('07.4'),

    /** Given: the vector of one entry, by your `ofRecord`. */
    clockOf: (id) =>
      fold<VectorClock>(all(), ({ author, sequence }, ofParents) =>
        ofRecord(author, sequence, ofParents),
      ).get(id),
  };
};
