/**
 * Wraps the reference's code for answering a pull in the interface of the learner's `pull.ts` in lab 08 (pull
 * protocol).
 */
import type { RecordId } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { lookIn } from '#reference/layers/reconciliation/filter.ts';
import { lackedByOwner } from '#reference/layers/reconciliation/reconciliation.ts';
import { withinBytes } from '#reference/layers/reconciliation/serving.ts';
import type { Entry, Filter } from '../given.ts';

export const unseen = (log: readonly Entry[], filter: Filter): readonly Entry[] => {
  const entries = new Map(log.map((entry) => [entry.id, entry]));
  const knowledge = {
    ordered: () => log.map(({ id }) => id as RecordId),
    depth: () => 0,
    links: (id: RecordId) => entries.get(id)!.links as readonly RecordId[],
  };
  const found = lackedByOwner(knowledge, lookIn(filter, filter.data));
  return Array.from(found, ({ id }) => entries.get(id)!);
};

/** A stand-in for a record: a string that has `bytes` bytes as JSON. */
const ofSize = (bytes: number) => 'x'.repeat(bytes - 2) as unknown as SignedRecord;

export const portion = (entries: readonly Entry[], bytesMax: number): readonly Entry[] => {
  const sizes = new Map(entries.map(({ id, bytes }) => [id, bytes]));
  const positions = entries.map(({ id }) => ({ id: id as RecordId, depth: 0 }));
  const { records } = withinBytes(positions, bytesMax, (id) => ofSize(sizes.get(id)!));
  return entries.slice(0, records.length);
};
