/** The answers of the reference behind the learner's interface. */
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

/** A text that takes so many bytes in a message, in place of a record. */
const ofSize = (bytes: number) => 'x'.repeat(bytes - 2) as unknown as SignedRecord;

export const portion = (entries: readonly Entry[], bytesMax: number): readonly Entry[] => {
  const sizes = new Map(entries.map(({ id, bytes }) => [id, bytes]));
  const positions = entries.map(({ id }) => ({ id: id as RecordId, depth: 0 }));
  const { records } = withinBytes(positions, bytesMax, (id) => ofSize(sizes.get(id)!));
  return entries.slice(0, records.length);
};
