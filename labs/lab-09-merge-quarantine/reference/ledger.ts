/**
 * Runs the reference's ledger on the simplified entries of lab 09 (merge and quarantine). Amounts do not matter in this
 * lab, so each entry pays its own author.
 */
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

/**
 * Converts entries to records. A record's sequence number is counted along `previous`, so the list must also contain
 * the earlier entries of each chain.
 */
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

/** Makes a ledger. Without `standing`, it uses the reference's fork choice rule. */
export const createLedger = (standing?: Rule): Ledger =>
  (standing ? ledgerBy(standing, create) : create)({ genesis });
