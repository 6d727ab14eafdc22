/**
 * Receipts: running totals from which the incremental ledger reads how much others have paid to an account, in any
 * causal history.
 *
 * The records of a payer's chain that no fork excludes form a path, so the sum of its payments is a running total (a
 * prefix sum) at the end of that path. For each account and branch, one list has the sequence of each payment and the
 * total up to it. A side branch continues the total of the row that it forks from.
 *
 * The credit check does one binary search for each payer. So its cost depends on how many authors have ever paid this
 * account, and hardly on the length of the history. A total for each record and account would need far more memory.
 */
import { lastStanding } from './frontier.ts';
import {
  plus,
  type Amount,
  type Account,
  type Chain,
  type Frontier,
  type LinkedRow,
  type Receipts,
  type Rows,
} from './state.ts';

/** How many of the ascending sequences are at or below `sequence`. */
const countUpTo = ({ sequences }: Receipts, sequence: number): number => {
  let [low, high] = [0, sequences.length];
  // Most queries are about the end of the chain, and need no search.
  if (high === 0 || sequences[high - 1]! <= sequence) return high;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (sequences[middle]! <= sequence) low = middle + 1;
    else high = middle;
  }
  return low;
};

/** The total that the records on the path to `row` have paid to the account, in minor units. */
const receivedUpTo = (rows: Rows, account: Account, row: LinkedRow): Amount => {
  let sequence = rows.sequences.at(row);
  for (let branch = rows.branches[row] ?? null; branch; branch = branch.parent) {
    const receipts = account.receipts.get(branch);
    const count = receipts ? countUpTo(receipts, sequence) : 0;
    if (receipts && count > 0) return receipts.totals[count - 1]!;
    sequence = branch.from - 1;
  }
  return 0;
};

/** Adds the payment of a row to the account's receipts. The caller must add the rows of a branch in their order. */
export const addReceipt = (rows: Rows, account: Account, row: LinkedRow, amount: Amount): void => {
  const branch = rows.branches[row]!;
  const total = plus(receivedUpTo(rows, account, row), amount);
  let receipts = account.receipts.get(branch);
  if (!receipts) {
    account.receipts.set(branch, (receipts = { sequences: [], totals: [] }));
    account.payers.add(branch.chain);
  }
  receipts.sequences.push(rows.sequences.at(row));
  receipts.totals.push(total);
};

/** Undoes the last `addReceipt` for the branch of this row. The caller must remove the newest payment first. */
export const removeReceipt = (rows: Rows, account: Account, row: LinkedRow): void => {
  const branch = rows.branches[row]!;
  const receipts = account.receipts.get(branch);
  receipts?.sequences.pop();
  receipts?.totals.pop();
  if (receipts?.sequences.length === 0) account.receipts.delete(branch);
};

/** The total that others have paid to the account, up to these frontiers of their chains, in minor units. */
export const totalReceived = (
  rows: Rows,
  account: Account | undefined,
  frontierOf: (chain: Chain) => Frontier,
): bigint => {
  if (!account) return 0n;
  let total: Amount = 0;
  for (const chain of account.payers) {
    total = plus(total, receivedUpTo(rows, account, lastStanding(frontierOf(chain))));
  }
  return BigInt(total);
};
