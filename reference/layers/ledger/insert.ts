/**
 * Placing: a judged record goes where it belongs, and leaves without a trace where it is forgotten.
 *
 * A linked record has a place in its author's chain, whatever its verdict was: a refused one occupies its
 * number and moves nothing.
 */
import type { RecordId } from '#contracts/identifiers.ts';
import type { Verdict } from '#contracts/ledger.ts';
import { openChain, openNets } from './balances.ts';
import { grow, isLinked, prune, withDescendants } from './chain.ts';
import type { Evidence } from './validation-context.ts';
import { ACCEPTED, countsAt, netsAt, verdictAt } from './stored-entry.ts';
import { dropReceipt, noteReceipt } from './receipts.ts';
import { join } from './frontier.ts';
import {
  compact,
  plus,
  ROOT,
  UNLINKED,
  type Chain,
  type Row,
  type Rows,
  type State,
} from './state.ts';

/** Takes in a record with its verdict. Gives its row. */
export const takeIn = (
  state: State,
  { record, form, previous, past: { sight, seen } }: Evidence,
  verdict: Verdict,
): Row => {
  const { rows } = state;
  const { id, topic, author, timestamp } = record;
  const chain = isLinked(record, previous) ? openChain(state, topic, author) : undefined;
  const row = rows.ids.add(id);
  rows.timestamps.push(timestamp);
  if (verdict !== ACCEPTED) rows.verdicts.set(row, verdict);
  rows.previous.push(chain ? (previous?.row ?? ROOT) : UNLINKED);
  rows.seen.push(seen);
  for (const { account, amount } of openNets(state, topic, form.nets)) {
    rows.netAccounts.push(account);
    rows.netAmounts.push(compact(amount));
  }
  rows.netStarts.push(rows.netAccounts.length);
  place(rows, row, chain);
  // A record is in the sight of those that link to it.
  if (chain) sight[chain.index] = join(rows, sight[chain.index]!, row);
  rows.sights.push(sight);
  return row;
};

/** Fills in what follows from the next row: its place in a chain, if it is linked, and what its accounts note. */
export const place = (rows: Rows, row: Row, chain: Chain | undefined): void => {
  const { netAccounts, netAmounts, netStarts } = rows;
  const previous = chain ? rows.previous.at(row) : ROOT;
  rows.branches.push(chain && grow(rows, chain, previous, row));
  rows.sequences.push(rows.sequences.at(previous) + 1);
  const counts = chain !== undefined && verdictAt(rows, row).status === 'accepted';
  let spent = rows.spent[previous]!;
  for (let index = netStarts.at(row); index < netStarts.at(row + 1); index++) {
    const account = netAccounts[index]!;
    const amount = netAmounts[index]!;
    account.named.push(row);
    if (counts && account.did === chain.author) spent = plus(spent, amount);
    if (counts && amount > 0) noteReceipt(rows, account, row, amount);
  }
  rows.spent.push(spent);
};

/** Takes out a record and those of its chain that rest on it. Gives their ids. */
export const takeOut = (rows: Rows, first: Row): readonly RecordId[] => {
  const chain = rows.branches[first]?.chain;
  const gone = chain ? withDescendants(rows, chain, first).reverse() : [first];
  const ids = gone.map((row) => rows.ids.at(row));
  for (const row of gone) {
    if (chain) {
      for (const { account, amount } of countsAt(rows, row)) {
        if (amount > 0n) dropReceipt(rows, account, row);
      }
      prune(rows, chain, row);
    }
    for (const { account } of netsAt(rows, row)) {
      account.named = account.named.filter((each) => each !== row);
    }
    rows.ids.remove(row);
  }
  return ids;
};
