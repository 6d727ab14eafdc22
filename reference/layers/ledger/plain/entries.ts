/**
 * The functions of the plain ledger that read single entries: their links, their lines, their effect on balances, and
 * their position in a chain.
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
  /**
   * Whether it is part of its author's chain. A refused entry can be: it uses up its sequence but changes no balance.
   */
  readonly isLinked: boolean;
}

/** A set of entries that includes all their ancestors. Each entry comes after those that it links to. */
export type Entries = ReadonlyMap<RecordId, Decided>;

/**
 * The ids that an entry links to: `previous` (the author's own last entry) and `parents` (other entries that the author
 * knew).
 */
export const linksOf = ({ previous, parents }: SignedRecord): readonly RecordId[] =>
  previous === null ? parents : [previous, ...parents];

/** The debit and credit lines of a record. A dispute is a record of the ledger too, but has no lines. */
export const linesOf = ({ body }: SignedRecord): readonly EntryLine[] =>
  'accounts' in body ? body.accounts : [];

/** Amounts are strings in a record, because a number in JSON is not exact above 2^53. */
const amountOf = ({ debit, credit }: EntryLine): bigint => BigInt(debit ?? credit ?? 0);

/** Debits minus credits of each account, sorted by account. A ruling of the stewards has lines like an entry. */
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

/** The amount that these entries add to the balance of one account. */
export const balanceOf = (entries: readonly SignedRecord[], account: Did): bigint =>
  balancesOf(entries).get(account) ?? 0n;

/** Validates the lines of an entry. Returns the status of the first rule that they break, or undefined. */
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

/**
 * Whether an entry correctly continues its author's chain, which is numbered from 1 in each topic. The caller must
 * ensure that its `previous` is in `entries`.
 */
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
