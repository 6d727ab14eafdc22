/**
 * Wraps the reference's fork detection and fork choice in the interface of the learner's `forks.ts` in lab 09 (merge
 * and quarantine).
 */
import type { RecordId } from '#contracts/identifiers.ts';
import type { Entry } from '../given.ts';
import { createLedger, recordsOf, TOPIC } from './ledger.ts';

const ledgerOf = (entries: readonly Entry[]) => {
  const ledger = createLedger();
  for (const record of recordsOf(entries)) ledger.add(record);
  return ledger;
};

/**
 * The ids keep the order of the list. The grader can put this function in place of the learner's, and sorted ids would
 * then hide the mistake of a `standing` that takes the first entry to arrive.
 */
export const forksIn = (entries: readonly Entry[]): readonly (readonly string[])[] =>
  ledgerOf(entries)
    .conflicts(TOPIC)
    .map(({ children }) =>
      entries.map(({ id }) => id).filter((id) => children.includes(id as RecordId)),
    );

export const standing = (entries: readonly Entry[]): ReadonlySet<string> => {
  const ledger = ledgerOf(entries);
  const records = recordsOf(entries).filter(({ id }) => ledger.standing(id) === 'stands');
  return new Set(records.map(({ id }) => id));
};
