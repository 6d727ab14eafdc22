/**
 * What an entry says by itself: its links, its lines, and their effect on balances.
 *
 * The contracts have functions for some of this, which the incremental ledger uses. They are written again here, so
 * that a mistake in them shows as a difference between the two ledgers.
 */
import type { Ruling } from '#contracts/certificates.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import { AMOUNT_MAX, type LedgerStatus } from '#contracts/ledger.ts';
import type { EntryLine, SignedRecord } from '#contracts/records.ts';

/** An entry that has its final verdict. */
export interface Decided extends SignedRecord {
  readonly status: LedgerStatus;
  /** Whether it is part of its author's chain. A refused entry can be: it uses up its number and moves nothing. */
  readonly isLinked: boolean;
}

/** A set of entries that includes all their ancestors. Each entry comes after those that it links to. */
export type Entries = ReadonlyMap<RecordId, Decided>;

/** `previous` is the author's own last entry, and `parents` are other entries that the author knew. */
export const linksOf = ({ previous, parents }: SignedRecord): readonly RecordId[] =>
  previous === null ? parents : [previous, ...parents];

/** A dispute is a record of the ledger too. It has no lines. */
export const linesOf = ({ body }: SignedRecord): readonly EntryLine[] =>
  'accounts' in body ? body.accounts : [];

/** Amounts are text in a record, because a number in JSON is not exact above 2^53. */
const amountOf = ({ debit, credit }: EntryLine): bigint => BigInt(debit ?? credit ?? 0);

/** Debits minus credits of each account, sorted by account. A ruling of the council has lines like an entry. */
export const balancesOf = (
  entries: readonly SignedRecord[],
  rulings: readonly Ruling[] = [],
): ReadonlyMap<Did, bigint> => {
  const lines = [...entries.flatMap(linesOf), ...rulings.flatMap(({ accounts }) => accounts)];
  const balances = new Map<Did, bigint>();
  for (const line of lines) {
    const change = line.debit === undefined ? -amountOf(line) : amountOf(line);
    balances.set(line.account, (balances.get(line.account) ?? 0n) + change);
  }
  return new Map([...balances].sort(([left], [right]) => (left < right ? -1 : 1)));
};

/** What these entries add to the balance of one account. */
export const balanceOf = (entries: readonly SignedRecord[], account: Did): bigint =>
  balancesOf(entries).get(account) ?? 0n;

/** What is wrong with an entry, as far as its own lines show it. */
export const objection = (entry: SignedRecord): LedgerStatus | undefined => {
  const amounts = linesOf(entry).map(amountOf);
  if (amounts.length < 2 && entry.kind !== 'icn/dispute/1') return 'empty';
  if (amounts.some((amount) => amount <= 0n)) return 'amount_not_positive';
  if (amounts.some((amount) => amount > AMOUNT_MAX)) return 'overflow';
  const changes = [...balancesOf([entry])];
  if (changes.reduce((sum, [, change]) => sum + change, 0n) !== 0n) return 'unbalanced';
  const isTheft = changes.some(([account, change]) => change < 0n && account !== entry.author);
  return isTheft ? 'unauthorised' : undefined;
};

/** Each author numbers its entries in each topic from 1. Whether this entry has the number after its `previous`. */
export const continuesChain = (entry: SignedRecord, entries: Entries): boolean => {
  if (entry.previous === null) return entry.sequence === 1;
  const { isLinked, author, topic, sequence } = entries.get(entry.previous)!;
  return (
    isLinked && author === entry.author && topic === entry.topic && sequence + 1 === entry.sequence
  );
};

/** The chain that ends in this entry, the last entry first. It is empty if the entry is unknown or not linked. */
export const chainTo = (last: RecordId | null, entries: Entries): readonly Decided[] => {
  const chain: Decided[] = [];
  let entry = last && entries.get(last);
  while (entry?.isLinked) {
    chain.push(entry);
    entry = entry.previous && entries.get(entry.previous);
  }
  return chain;
};
