/**
 * Chooses the _links_ of the next record that this node signs: the ids of the earlier records that it refers to.
 *
 * `previous` is the last record of this node's chain in the topic. `parents` are the newest records by other authors.
 * Together they show which records the author had seen.
 */
import { Fault } from '#contracts/faults.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { Knowledge } from '#contracts/knowledge.ts';
import { PARENTS_MAX, type SignedRecord } from '#contracts/records.ts';
import type { OwnTip } from '#contracts/snapshot.ts';

/** The links of this node's next record, with its sequence number. */
export interface Links {
  readonly sequence: number;
  readonly previous: RecordId | null;
  readonly parents: readonly RecordId[];
  /** The lower bound for the next timestamp: that of `previous` in a topic that keeps all records, and otherwise 0. */
  readonly previousTimestamp: number;
  /** The sequence number from which this node can send all its own records, in a topic that deletes old records. */
  readonly floor?: number;
}

/** Reads a stored record, uncommitted ones included. */
export type Read = (id: RecordId) => SignedRecord | undefined;

/**
 * The links in a topic that keeps all records. The new record follows the tip of the longest branch of this node's
 * chain. Between branches of equal length, the smaller id wins. If `end` is given, the record follows `end` instead.
 */
export const linksFor = (knowledge: Knowledge, self: Did, read: Read, end?: RecordId): Links => {
  const length =
    end === undefined ? (knowledge.clock().get(self) ?? 0) : heldIn(read)(end).sequence;
  const [longest = null] = length === 0 ? [] : knowledge.run(self, length, length).toSorted();
  const previous = end ?? longest;
  return {
    sequence: length + 1,
    previous,
    parents: parentsOf(knowledge, self, read),
    previousTimestamp: previous === null ? 0 : heldIn(read)(previous).timestamp,
  };
};

/**
 * The links in a topic that deletes old records, where `tip` is the last record of this node's chain. Peers wait for
 * the previous record only if its sequence number is not below the floor. So the floor is the first number from which
 * this node still has all its own records.
 */
export const linksAfter = (
  tip: OwnTip | undefined,
  knowledge: Knowledge,
  self: Did,
  read: Read,
): Links => {
  const sequence = (tip?.sequence ?? 0) + 1;
  const previous = tip?.id ?? null;
  let floor = sequence;
  for (let id = previous; id !== null && knowledge.has(id); id = heldIn(read)(id).previous) {
    floor -= 1;
  }
  return {
    sequence,
    previous,
    parents: parentsOf(knowledge, self, read),
    // In these topics, timestamps need not increase. If they had to, a clock that was once hours ahead would put all
    // later records hours ahead too, and every node would refuse them until that time.
    previousTimestamp: 0,
    ...(floor > 1 ? { floor } : {}),
  };
};

/** The heads (records that no record refers to) that other authors have signed, at most `PARENTS_MAX` of them. */
const parentsOf = (knowledge: Knowledge, self: Did, read: Read): readonly RecordId[] => {
  const held = heldIn(read);
  const parents: RecordId[] = [];
  // The loop ends early, because there may be many heads, and each is read from the store.
  for (const id of knowledge.heads()) {
    if (parents.length === PARENTS_MAX) break;
    if (held(id).author !== self) parents.push(id);
  }
  return parents;
};

const heldIn =
  (read: Read) =>
  (id: RecordId): SignedRecord => {
    const record = read(id);
    if (!record)
      throw new Fault('store_inconsistent', `record ${id} is in the index, but not in the store`);
    return record;
  };
