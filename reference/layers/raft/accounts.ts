/**
 * The state machine that Raft replicates: the balances of accounts. It is also the sequential specification against
 * which histories are checked for linearizability.
 */
import type { Operation, Result } from '#contracts/raft.ts';

/** The balance of each account. An account that is not listed has the balance 0. */
export type Balances = ReadonlyMap<string, number>;

/** Executes one operation. A payment is refused if the payer would then owe more than `creditLimit`. */
export const transition = (
  balances: Balances,
  operation: Operation,
  creditLimit: number,
): { readonly balances: Balances; readonly result: Result } => {
  if (operation.type === 'read') {
    return { balances, result: { ok: true, balance: balances.get(operation.account) ?? 0 } };
  }
  const { from, to, amount } = operation;
  const balance = balances.get(from) ?? 0;
  if (from === to || amount <= 0 || balance - amount < -creditLimit) {
    return { balances, result: { ok: false, balance } };
  }
  const next = new Map(balances)
    .set(from, balance - amount)
    .set(to, (balances.get(to) ?? 0) + amount);
  return { balances: next, result: { ok: true, balance: balance - amount } };
};

/** Makes the state machine of one server, with all balances at 0, and returns its `execute` function. */
export const createAccounts = (creditLimit: number): ((operation: Operation) => Result) => {
  let balances: Balances = new Map();
  return (operation) => {
    const next = transition(balances, operation, creditLimit);
    balances = next.balances;
    return next.result;
  };
};
