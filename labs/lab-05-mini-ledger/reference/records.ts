/**
 * Converts the entries of lab 05 (mini-ledger) to the records that the reference ledger takes. The records have no
 * signatures, which this lab does not cover.
 */
import type { Did, NetworkId, RecordId, Topic } from '#contracts/identifiers.ts';
import type { EntryLine, SignedRecord } from '#contracts/records.ts';
import type { Entry, Line } from '#given/lab-05-mini-ledger';

export const TOPIC: Topic = 'ledger:hours';

/** Converts lines to their form in a record, where amounts are strings. */
export const linesOf = (lines: readonly Line[]): readonly EntryLine[] =>
  lines.map(({ account, debit, credit }) => ({
    account: account as Did,
    ...(debit !== undefined && { debit: String(debit) }),
    ...(credit !== undefined && { credit: String(credit) }),
  }));

/** Makes the record of an entry. It remembers the authors and sequence numbers of the records that it has made. */
export type RecordOf = (entry: Entry) => SignedRecord;

/**
 * Creates a converter. It computes the sequence number, which the lab's entries lack, from an entry's parents. The
 * caller must therefore convert each entry after its parents.
 */
export const createRecordOf = (): RecordOf => {
  const records = new Map<string, SignedRecord>();
  return (entry) => {
    const { id, author, links, lines } = entry;
    const own = links.map((link) => records.get(link)!).filter((each) => each.author === author);
    const [previous] = own.sort((left, right) => right.sequence - left.sequence);
    const record: SignedRecord = {
      kind: 'icn/entry/1',
      network: '' as NetworkId,
      topic: TOPIC,
      author: author as Did,
      sequence: (previous?.sequence ?? 0) + 1,
      previous: previous?.id ?? null,
      parents: links.filter((link) => link !== previous?.id) as RecordId[],
      timestamp: 0,
      body: { accounts: linesOf(lines) },
      id: id as RecordId,
      signature: '',
    };
    records.set(id, record);
    return record;
  };
};
