/**
 * Form: what a journal entry says by itself, before anybody's past is looked at.
 *
 * An entry moves amounts between accounts. Nets are taken per account: an account debited 5 and credited 5
 * was named, not moved. A dispute has no lines and moves nothing.
 */
import type { Did } from '#contracts/identifiers.ts';
import { amountOf, netsOf, type SignedRecord } from '#contracts/records.ts';

/** What a record says of itself, in minor units. */
export interface Form {
  /** The amount of each line. */
  readonly amounts: readonly bigint[];
  /** Debits minus credits of each account named. */
  readonly nets: ReadonlyMap<Did, bigint>;
}

/** Reads a record. What is no entry has no lines. */
export const formOf = ({ body }: SignedRecord): Form => {
  const lines = 'accounts' in body ? body.accounts : [];
  const amounts = lines.map(amountOf);
  return { amounts, nets: netsOf(lines, amounts) };
};
