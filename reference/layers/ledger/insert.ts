/**
 * Inserts a validated record as a row of the incremental ledger, and removes it again. Neither changes a balance: if
 * the record's chain has changed, the caller must call `rebook` (balances.ts) afterwards.
 *
 * A record that correctly follows its `previous` (`isLinked`) becomes part of its author's chain, whatever its verdict
 * is. A refused record uses up its sequence number, and changes no balance.
 */
import type { RecordId } from '#contracts/identifiers.ts';
import type { Verdict } from '#contracts/ledger.ts';
import { openChain, openNets } from './balances.ts';
import { append, isLinked, removeLeaf, withDescendants } from './chain.ts';
import type { ValidationContext } from './validation-context.ts';
import { ACCEPTED, acceptedNetsAt, netsAt, verdictAt } from './stored-entry.ts';
import { removeReceipt, addReceipt } from './receipts.ts';
import { join } from './frontier.ts';
import {
  compact,
  plus,
  ROOT,
  UNLINKED,
  type Chain,
  type Row,
  type Rows,
  type LedgerState,
} from './state.ts';

/**
 * Inserts a record with its verdict, and returns its row. The caller must ensure that the record is new and that
 * nothing is `missing`. The caller must not use the context again, because its `past.vector` is changed.
 */
export const insert = (
  state: LedgerState,
  { record, form, previous, past: { vector, certificateNumber } }: ValidationContext,
  verdict: Verdict,
): Row => {
  const { rows } = state;
  const { id, topic, author, timestamp } = record;
  const chain = isLinked(record, previous) ? openChain(state, topic, author) : undefined;
  const row = rows.ids.add(id);
  rows.timestamps.push(timestamp);
  if (verdict !== ACCEPTED) rows.verdicts.set(row, verdict);
  rows.previous.push(chain ? (previous?.row ?? ROOT) : UNLINKED);
  rows.certificateNumbers.push(certificateNumber);
  for (const { account, amount } of openNets(state, topic, form.nets)) {
    rows.netAccounts.push(account);
    rows.netAmounts.push(compact(amount));
  }
  rows.netStarts.push(rows.netAccounts.length);
  indexRow(rows, row, chain);
  // The stored frontier vector includes the record itself, because every record that links to this one has it in its
  // causal history.
  if (chain) vector[chain.index] = join(rows, vector[chain.index]!, row);
  rows.vectors.push(vector);
  return row;
};

/**
 * Fills in the derived columns of a row, and adds the row to its chain and to the accounts that it names. The caller
 * must call this exactly once for each row, in the order of the rows.
 */
export const indexRow = (rows: Rows, row: Row, chain: Chain | undefined): void => {
  const { netAccounts, netAmounts, netStarts } = rows;
  const previous = chain ? rows.previous.at(row) : ROOT;
  rows.branches.push(chain && append(rows, chain, previous, row));
  rows.sequences.push(rows.sequences.at(previous) + 1);
  const counts = chain !== undefined && verdictAt(rows, row).status === 'accepted';
  let spent = rows.spent[previous]!;
  for (let index = netStarts.at(row); index < netStarts.at(row + 1); index++) {
    const account = netAccounts[index]!;
    const amount = netAmounts[index]!;
    account.history.push(row);
    if (counts && account.did === chain.author) spent = plus(spent, amount);
    if (counts && amount > 0) addReceipt(rows, account, row, amount);
  }
  rows.spent.push(spent);
};

/** Removes a record and its descendants in its chain, and returns their ids. */
export const remove = (rows: Rows, first: Row): readonly RecordId[] => {
  const chain = rows.branches[first]?.chain;
  const removed = chain ? withDescendants(rows, chain, first).reverse() : [first];
  const ids = removed.map((row) => rows.ids.at(row));
  for (const row of removed) {
    if (chain) {
      for (const { account, amount } of acceptedNetsAt(rows, row)) {
        if (amount > 0n) removeReceipt(rows, account, row);
      }
      removeLeaf(rows, chain, row);
    }
    for (const { account } of netsAt(rows, row)) {
      account.history = account.history.filter((each) => each !== row);
    }
    rows.ids.remove(row);
  }
  return ids;
};
