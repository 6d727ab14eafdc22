/** The reference's ledger with entries of this lab. Amounts are no subject here, so each entry pays its own author. */
import type { Did, NetworkId, RecordId } from '#contracts/identifiers.ts';
import type { Ledger, LedgerOptions } from '#contracts/ledger.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { create } from '#reference/layers/ledger/ledger.ts';
import type { Entry, Rule } from '../given.ts';
import { ledgerBy } from '../ledger.ts';

export const TOPIC = 'ledger:hours';

const genesis: LedgerOptions['genesis'] = {
  kind: 'icn/genesis/1',
  name: 'lab 09',
  stewards: [],
  quorum: 1,
  currencies: [{ name: 'hours', decimals: 0 }],
  grants: [],
  trust: [],
  names: {},
};

/** Makes records of entries. They have numbers in a node, so each list has the entries that the others follow. */
export const recordsOf = (entries: readonly Entry[]): readonly SignedRecord[] => {
  const previousOf = new Map(entries.map(({ id, previous }) => [id, previous]));
  const sequenceOf = (entry: string | null): number => {
    let sequence = 0;
    for (let id = entry; id !== null; id = previousOf.get(id) ?? null) sequence += 1;
    return sequence;
  };
  return entries.map(({ id, author, previous, parents }) => ({
    kind: 'icn/entry/1',
    network: '' as NetworkId,
    topic: TOPIC,
    author: author as Did,
    sequence: sequenceOf(id),
    previous: previous as RecordId | null,
    parents: parents as readonly RecordId[],
    timestamp: 0,
    body: {
      accounts: [
        { account: author as Did, debit: '1' },
        { account: author as Did, credit: '1' },
      ],
    },
    id: id as RecordId,
    signature: '',
  }));
};

/** Without a rule, that of the reference decides about forks. */
export const createLedger = (standing?: Rule): Ledger =>
  (standing ? ledgerBy(standing, create) : create)({ genesis });
