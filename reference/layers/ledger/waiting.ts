/**
 * The ledger's buffer for records that wait for an ancestor or for a certificate.
 *
 * Each record waits for one missing id at a time, and is checked again only when that id arrives. Then it is ready, or
 * it waits for the next missing id. So an arrival costs nothing for the records that do not wait for it. If more than
 * `PENDING_MAX` records wait, the oldest is dropped. A dropped record may be added again.
 */
import { PENDING_MAX } from '#contracts/ledger.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';

/** The waiting records of one ledger. */
export interface Waiting<Item> {
  get(id: RecordId): Item | undefined;
  /** Lets a record wait for a missing id. The caller must not add a record that is waiting already. */
  add(record: Item, missing: RecordId): void;
  /** Removes a record. Returns false if it was not waiting. */
  remove(id: RecordId): boolean;
  /** Removes and returns the records that this id makes ready. The caller must call it for each id that arrives. */
  release(arrived: RecordId): readonly Item[];
}

interface Waiter<Item> {
  readonly record: Item;
  missing: RecordId;
}

/** Makes an empty buffer. `missingOf` returns an id that a record still lacks, or undefined if the record is ready. */
export const createWaiting = <Item extends { readonly id: RecordId } = SignedRecord>(
  missingOf: (record: Item) => RecordId | undefined,
): Waiting<Item> => {
  // A Map keeps the order of insertion: its first key is the oldest.
  const waiters = new Map<RecordId, Waiter<Item>>();
  const waitersFor = new Map<RecordId, Set<Waiter<Item>>>();

  const waitFor = (waiter: Waiter<Item>, missing: RecordId): void => {
    waiter.missing = missing;
    waitersFor.getOrInsertComputed(missing, () => new Set()).add(waiter);
  };

  const remove = (id: RecordId): boolean => {
    const waiter = waiters.get(id);
    if (!waiter) return false;
    const group = waitersFor.get(waiter.missing);
    group?.delete(waiter);
    if (group?.size === 0) waitersFor.delete(waiter.missing);
    return waiters.delete(id);
  };

  return {
    get: (id) => waiters.get(id)?.record,
    add(record, missing) {
      const waiter = { record, missing };
      waiters.set(record.id, waiter);
      waitFor(waiter, missing);
      const [oldest] = waiters.keys();
      if (waiters.size > PENDING_MAX && oldest !== undefined) remove(oldest);
    },
    remove,
    release(arrived) {
      const group = waitersFor.get(arrived) ?? [];
      waitersFor.delete(arrived);
      const ready: Item[] = [];
      for (const waiter of group) {
        const missing = missingOf(waiter.record);
        if (missing !== undefined) waitFor(waiter, missing);
        else if (waiters.delete(waiter.record.id)) ready.push(waiter.record);
      }
      return ready;
    },
  };
};
