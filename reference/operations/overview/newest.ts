/**
 * Finds the newest entries of a ledger for a node's overview, at a cost that does not grow with the ledger.
 *
 * The search begins at the heads: the records that no other record cites as a parent. It always takes the newest record
 * that it has found, and adds the records that this one cites. The order is that of the chronicle
 * (`node/operator/chronicle.ts`), with one exception: only a date in the future counts as wrong, because other wrong
 * dates are found only by reading all records.
 */
import type { RecordId, Topic } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { linksOf } from '#contracts/records.ts';
import { CLOCKS_DIFFER_MS_MAX } from '#reference/node/peers/clocks.ts';
import { bookingOf, type Booking } from '../payments/journal.ts';

/** The search ends after this many records, even if most of them were disputes. */
const STEPS_MAX = 1_000;

interface Dated {
  readonly timestamp: number;
  readonly links: readonly RecordId[];
}

interface Placed {
  readonly id: RecordId;
  /** The date of the record, or the later date of a record that it cites. */
  readonly placeMs: number;
  readonly depth: number;
}

const oldestFirst = (left: Placed, right: Placed): number =>
  left.placeMs - right.placeMs || left.depth - right.depth || (left.id < right.id ? -1 : 1);

/** The newest `count` entries of a ledger, oldest first. With `among`, only these records are looked at. */
export type Newest = (count: number, among?: readonly RecordId[]) => readonly Booking[];

export const createNewest = (node: Node, topic: Topic): Newest => {
  /** The records that the current search and the one before it have read. */
  let [current, earlier] = [new Map<RecordId, Dated>(), new Map<RecordId, Dated>()];
  /** Maps each record with a date in the future to the date of the newest record that it cites. */
  const estimates = new Map<RecordId, number>();

  const read = (id: RecordId): Dated => {
    const { record } = node.judged(id);
    return { timestamp: record.timestamp, links: linksOf(record) };
  };

  const dated = (id: RecordId): Dated =>
    current.getOrInsertComputed(id, () => earlier.get(id) ?? read(id));

  /** The date of a record, or its estimate. A chain of wrong dates may be too long for recursion. */
  const timeOf = (first: RecordId, nowMs: number): number => {
    const known = (id: RecordId): number | undefined => {
      const timeMs = estimates.get(id) ?? dated(id).timestamp;
      return timeMs > nowMs + CLOCKS_DIFFER_MS_MAX ? undefined : timeMs;
    };
    const open = [first];
    for (let id = open.pop(); id !== undefined; id = open.pop()) {
      if (known(id) !== undefined) continue;
      const { links } = dated(id);
      const unknown = links.filter((link) => known(link) === undefined);
      if (unknown.length > 0) open.push(id, ...unknown);
      else estimates.set(id, Math.max(0, ...links.map((link) => known(link)!)) || nowMs);
    }
    return known(first)!;
  };

  return (count, among) => {
    [current, earlier] = [new Map(), current];
    const held = node.knowledge(topic);
    const nowMs = node.now();
    // If the clock of this computer is behind, correct dates look like dates in the future.
    const isBehind = (node.clock().aheadMs ?? 0) < 0;
    const dateOf = (id: RecordId): number => (isBehind ? dated(id).timestamp : timeOf(id, nowMs));
    const place = (id: RecordId): Placed => ({
      id,
      placeMs: Math.max(dateOf(id), ...dated(id).links.map(dateOf)),
      depth: held.depth(id),
    });
    const found = new Set(among ?? held.heads());
    const waiting = [...found].map(place).sort(oldestFirst).slice(-STEPS_MAX);
    const entries: Booking[] = [];
    for (let step = 0; step < STEPS_MAX && entries.length < count; step += 1) {
      const { id } = waiting.sort(oldestFirst).pop() ?? {};
      if (id === undefined) break;
      const row = node.judged(id);
      const estimate = dateOf(id) === row.record.timestamp ? null : dateOf(id);
      if ('accounts' in row.record.body) entries.push(bookingOf(row, estimate));
      for (const link of among ? [] : dated(id).links) {
        if (!found.has(link)) waiting.push(place(link));
        found.add(link);
      }
    }
    return entries.reverse();
  };
};
