/** Wraps the reference's merge report in the interface of the learner's `merge.ts` in lab 09 (merge and quarantine). */
import type { Entry, Report, Rule } from '../given.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import { createBatch } from '#reference/layers/quarantine/merge.ts';
import { createLedger, recordsOf } from './ledger.ts';

const content = createContent();

export const merge = (held: readonly Entry[], batch: readonly Entry[], standing: Rule): Report => {
  const all = new Map([...held, ...batch].map((entry) => [entry.id, entry]));
  const records = new Map(recordsOf([...all.values()]).map((record) => [record.id, record]));
  const ledger = createLedger(standing);
  for (const { id } of recordsOf(held)) ledger.add(records.get(id)!);
  const open = () => {
    throw new Error('a merge opens no claims');
  };
  const options = { ledger, content, records: { open }, read: records.get.bind(records) };
  const merging = createBatch(options, (_, { facts }) => facts);
  for (const { id } of recordsOf(batch)) {
    const record = records.get(id)!;
    merging.added(record, ledger.add(record));
  }
  const { accepted, quarantined, discarded, displaced } = merging.close(0);
  return {
    accepted,
    quarantined: quarantined.map(({ id }) => id),
    duplicates: discarded.map(({ id }) => id!),
    displaced,
  };
};
