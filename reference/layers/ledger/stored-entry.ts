/** Reads the data of one record from its row in the columns of the incremental ledger (state.ts). */
import type { Verdict } from '#contracts/ledger.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import type { Chain, Net, Row, Rows } from './state.ts';

/** All accepted records share this verdict, because a reason for each would cost memory. */
export const ACCEPTED: Verdict = { status: 'accepted', reason: 'within every rule' };

/** A row as an object. It is made on demand, and not kept up to date. */
export interface StoredEntry {
  readonly row: Row;
  readonly id: RecordId;
  readonly timestamp: number;
  readonly verdict: Verdict;
  /** The debits minus credits of each account that the record names, whether the record counts or not. */
  readonly nets: readonly Net[];
  /** The author's chain, or undefined if the record is not part of it. */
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

/** The nets that count unless a fork excludes the record. A refused record has none. */
export const acceptedNetsAt = (rows: Rows, row: Row): readonly Net[] =>
  verdictAt(rows, row).status === 'accepted' ? netsAt(rows, row) : [];

export const entryAt = (rows: Rows, row: Row): StoredEntry => ({
  row,
  id: rows.ids.at(row),
  timestamp: rows.timestamps.at(row),
  verdict: verdictAt(rows, row),
  nets: netsAt(rows, row),
  chain: rows.branches[row]?.chain,
  sequence: rows.sequences.at(row),
});

/** Looks a record up by id. Returns undefined if it has no row, because it is unknown or still waits. */
export const findEntry = (rows: Rows, id: RecordId): StoredEntry | undefined => {
  const row = rows.ids.rowOf(id);
  return row === undefined ? undefined : entryAt(rows, row);
};
