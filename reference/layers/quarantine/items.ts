/**
 * The bounded container for the items in quarantine, which lab 09 (merge and quarantine) calls the inbox. If there are
 * too many items, the oldest is evicted first.
 *
 * There are three limits: for the items that one author signed, for those that one peer sent, and for all items. An
 * author or a peer fills at most a quarter, and then evicts its own items. A forged record counts for the peer that
 * sent it, and not for the author that it names. Otherwise anybody could evict the items of an author by forging more
 * of them.
 *
 * Items are ordered by their arrival, which needs no clock. The clock only decides which items have expired.
 */
import type { Write } from '#contracts/host.ts';
import {
  QUARANTINE_SHARES,
  type QuarantineLimits,
  type QuarantineRecord,
} from '#contracts/quarantine.ts';
import { itemKey } from './stored.ts';

interface Slot {
  /** The item's number in the order of arrival. It is part of the key in the store, so the order survives a restart. */
  readonly number: number;
  readonly record: QuarantineRecord;
  /** The size of the record as JSON, in bytes. */
  readonly bytes: number;
}

/** A group of items that share a limit. */
interface Share {
  readonly has: (slot: Slot) => boolean;
  readonly itemsMax: number;
  readonly bytesMax: number;
}

/** The items in quarantine. Each method that changes them returns the writes that make the same change in the store. */
export interface Items {
  /** Adds an item, unless an unexpired item has the same key. */
  add(now: number, record: QuarantineRecord): readonly Write[];
  /** Puts back a stored item after a restart. The caller must restore the items in ascending order of their numbers. */
  restore(number: number, record: QuarantineRecord): readonly Write[];
  list(now: number): readonly QuarantineRecord[];
  get(now: number, key: string): QuarantineRecord | undefined;
  drop(now: number, key: string): readonly Write[] | undefined;
  purgeExpired(now: number): readonly Write[];
  readonly evicted: number;
}

const isExpired = (now: number, { record }: Slot): boolean => now >= record.expiresAt;

/** Makes an empty container with these limits. */
export const createItems = ({ itemsMax, bytesMax }: QuarantineLimits): Items => {
  /** The slots by the key of their item. A Map keeps the order of insertion, so the oldest comes first. */
  const slots = new Map<string, Slot>();
  let nextNumber = 0;
  let evicted = 0;

  const quarter = {
    itemsMax: Math.max(1, Math.floor(itemsMax / QUARANTINE_SHARES)),
    bytesMax: Math.floor(bytesMax / QUARANTINE_SHARES),
  };

  /** The shares that an item belongs to, the smallest first. It is `proven` if its author really signed it. */
  const sharesOf = ({ author, proven, peer }: QuarantineRecord): readonly Share[] => [
    ...(proven
      ? [{ ...quarter, has: ({ record }: Slot) => record.proven && record.author === author }]
      : []),
    ...(peer === null ? [] : [{ ...quarter, has: ({ record }: Slot) => record.peer === peer }]),
    { itemsMax, bytesMax, has: () => true },
  ];

  const remove = ({ number, record }: Slot): Write => {
    slots.delete(record.key);
    return { key: itemKey(number), value: undefined };
  };

  const isOverfull = (share: Share): boolean => {
    const members = [...slots.values()].filter(share.has);
    const bytes = members.reduce((sum, slot) => sum + slot.bytes, 0);
    return members.length > share.itemsMax || bytes > share.bytesMax;
  };

  /** Removes the oldest items of a share until it is within its limit. */
  const evictOldest = (share: Share): Write[] => {
    const members = [...slots.values()].filter(share.has);
    let bytes = members.reduce((sum, slot) => sum + slot.bytes, 0);
    let count = members.length;
    const writes: Write[] = [];
    for (const oldest of members) {
      if (count <= share.itemsMax && bytes <= share.bytesMax) break;
      writes.push(remove(oldest));
      bytes -= oldest.bytes;
      count -= 1;
      evicted += 1;
    }
    return writes;
  };

  const put = (number: number, record: QuarantineRecord): Slot => {
    const slot = { number, record, bytes: Buffer.byteLength(JSON.stringify(record)) };
    nextNumber = Math.max(nextNumber, number + 1);
    slots.set(record.key, slot);
    return slot;
  };

  const purgeExpired = (now: number): Write[] =>
    [...slots.values()].filter((slot) => isExpired(now, slot)).map(remove);

  const findUnexpired = (now: number, key: string): Slot | undefined => {
    const slot = slots.get(key);
    return slot && !isExpired(now, slot) ? slot : undefined;
  };

  return {
    add(now, record) {
      if (findUnexpired(now, record.key)) return [];
      const before = slots.get(record.key);
      const replaced = before ? [remove(before)] : [];
      const { number } = put(nextNumber, record);
      // Expired items are removed only if room is needed, because the clock may be wrong. They are then removed before
      // any unexpired item.
      const expired = sharesOf(record).some(isOverfull) ? purgeExpired(now) : [];
      const added = { key: itemKey(number), value: JSON.stringify(record) };
      return [...replaced, ...expired, added, ...sharesOf(record).flatMap(evictOldest)];
    },
    restore(number, record) {
      if (slots.has(record.key)) return [{ key: itemKey(number), value: undefined }];
      put(number, record);
      return sharesOf(record).flatMap(evictOldest);
    },
    list: (now) =>
      [...slots.values()]
        .filter((slot) => !isExpired(now, slot))
        .map(({ record }) => record)
        .reverse(),
    get: (now, key) => findUnexpired(now, key)?.record,
    drop(now, key) {
      const slot = findUnexpired(now, key);
      return slot && [remove(slot)];
    },
    purgeExpired,
    get evicted() {
      return evicted;
    },
  };
};
