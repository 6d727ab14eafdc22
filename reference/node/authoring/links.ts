/**
 * Links: which records the next own record names.
 *
 * `previous` is the last record of the own chain in the topic. `parents` are the newest records by others. Together
 * they show what the author had seen.
 */
import { Fault } from '#contracts/faults.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { Knowledge } from '#contracts/knowledge.ts';
import { PARENTS_MAX, type SignedRecord } from '#contracts/records.ts';
import type { OwnTip } from '#contracts/snapshot.ts';

/** The links of the next own record, with its number. */
export interface Links {
  readonly sequence: number;
  readonly previous: RecordId | null;
  readonly parents: readonly RecordId[];
  /** The next timestamp may not be smaller: in a ledger, the one of `previous`; else 0. */
  readonly previousTimestamp: number;
  /** In topics that forget: from this number on, a peer can get all own records from us. */
  readonly floor?: number;
}

/** Reads a stored record, uncommitted ones included. */
export type Read = (id: RecordId) => SignedRecord | undefined;

/**
 * The links in a topic that keeps everything. The record follows the end of the longest branch of the own chain. Of two
 * branches with one length, the smaller id wins. If `end` is given, the record follows that one.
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
 * The links in a topic that forgets, where `tip` is the end of the own chain. Peers wait for the record before this one
 * only if its number is not below the floor. So the floor is the first number from which we still hold all own records.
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
    // Topics that forget need no order of time. With one, a clock that was hours ahead once would date all later
    // records hours ahead too, and every node would refuse them until then.
    previousTimestamp: 0,
    ...(floor > 1 ? { floor } : {}),
  };
};

/** The newest records by others, as many as a record may name. */
const parentsOf = (knowledge: Knowledge, self: Did, read: Read): readonly RecordId[] => {
  const held = heldIn(read);
  const parents: RecordId[] = [];
  // One by one: there may be many heads, and each is read from the store.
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
