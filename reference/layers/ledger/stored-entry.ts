/** Held: reads the row of a record (state.ts). */
import type { Verdict } from '#contracts/ledger.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import type { Chain, Net, Row, Rows } from './state.ts';

/** One verdict for all that is well: there are no numbers to tell, and a string each would add up. */
export const ACCEPTED: Verdict = { status: 'accepted', reason: 'within every rule' };

/** A row as an object, made when it is asked for. */
export interface Held {
  readonly row: Row;
  readonly id: RecordId;
  readonly timestamp: number;
  readonly verdict: Verdict;
  /** What it says of each account it names, counted or not. */
  readonly nets: readonly Net[];
  /** Undefined: unlinked. */
  readonly chain: Chain | undefined;
  readonly sequence: number;
}

export const verdictAt = ({ verdicts }: Rows, row: Row): Verdict => verdicts.get(row) ?? ACCEPTED;

export const netsAt = ({ netAccounts, netAmounts, netStarts }: Rows, row: Row): readonly Net[] => {
  const nets: Net[] = [];
  for (let index = netStarts.at(row); index < netStarts.at(row + 1); index++) {
    nets.push({ account: netAccounts[index]!, amount: BigInt(netAmounts[index]!) });
  }
  return nets;
};

/** What a record moves if it stands: nothing unless it was accepted. */
export const countsAt = (rows: Rows, row: Row): readonly Net[] =>
  verdictAt(rows, row).status === 'accepted' ? netsAt(rows, row) : [];

export const heldAt = (rows: Rows, row: Row): Held => ({
  row,
  id: rows.ids.at(row),
  timestamp: rows.timestamps.at(row),
  verdict: verdictAt(rows, row),
  nets: netsAt(rows, row),
  chain: rows.branches[row]?.chain,
  sequence: rows.sequences.at(row),
});

/** Undefined if the record is not held. */
export const heldOf = (rows: Rows, id: RecordId): Held | undefined => {
  const row = rows.ids.rowOf(id);
  return row === undefined ? undefined : heldAt(rows, row);
};
