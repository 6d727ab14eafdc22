/**
 * Reads the amounts in the lines of a ledger record. They are its _form_: the part that can be validated without its
 * causal history.
 *
 * A _net_ is the debits minus the credits of one account. An account with a debit of 5 and a credit of 5 has a net of
 * 0. A dispute has no lines.
 */
import type { Did } from '#contracts/identifiers.ts';
import { amountOf, netsOf, type SignedRecord } from '#contracts/records.ts';

/** The amounts of a record, in minor units. */
export interface Amounts {
  /** The amount of each line. */
  readonly amounts: readonly bigint[];
  /** The net of each account that the lines name. */
  readonly nets: ReadonlyMap<Did, bigint>;
}

/** Reads the lines of a record. A record that is not an entry has none. */
export const formOf = ({ body }: SignedRecord): Amounts => {
  const lines = 'accounts' in body ? body.accounts : [];
  const amounts = lines.map(amountOf);
  return { amounts, nets: netsOf(lines, amounts) };
};
