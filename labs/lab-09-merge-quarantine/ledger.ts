/**
 * Makes a ledger of the node in which a fork choice rule of lab 09 (merge and quarantine) decides which entries count
 * (affect the balances).
 *
 * The ledger asks about one author at a time. The rule gets all entries of the topic that have a verdict (accepted or
 * refused), so that each entry comes with everything that it references.
 */
import type { RecordId } from '#contracts/identifiers.ts';
import type { CreateLedger, StandingRule } from '#contracts/ledger.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { Entry, Rule } from './given.ts';

export const ledgerBy =
  (standing: Rule, create: CreateLedger): CreateLedger =>
  (options) => {
    const records = new Map<RecordId, SignedRecord>();
    const rule: StandingRule = (ids) => {
      const asked = new Set(ids);
      const { topic, author } = records.get(ids[0]!)!;
      // The ledger leaves out this author's branches that conflict with a settled (final) entry.
      const isIn = (id: RecordId): boolean => {
        const record = records.get(id);
        if (!record || record.topic !== topic) return false;
        if (record.author === author) return asked.has(id);
        return !['unlinked', undefined].includes(ledger.standing(id));
      };
      const entries = [...records.values()]
        .filter(({ id }) => isIn(id))
        .map(({ id, author: by, previous, parents }): Entry => {
          return { id, author: by, previous, parents: parents.filter(isIn) };
        });
      const counting = standing(entries);
      return new Set(ids.filter((id) => counting.has(id)));
    };
    const ledger = create({ ...options, standing: rule });
    return {
      ...ledger,
      add(record) {
        records.set(record.id, record);
        return ledger.add(record);
      },
      forget(id) {
        ledger.forget(id);
        records.delete(id);
      },
    };
  };
