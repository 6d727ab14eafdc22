/**
 * Answers the query for an account's history: the entries that involve the account, and how each changed its balance.
 */
import { Fault } from '#contracts/faults.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { HistoryRow, HistorySearch, Ledger } from '#contracts/ledger.ts';
import type { Node } from '#contracts/node.ts';
import { netsOf, type EntryBody, type SignedRecord } from '#contracts/records.ts';

/** The amount by which an entry changes the balance of an account, in minor units. */
const changeOf = ({ body }: SignedRecord, account: Did): bigint =>
  ('accounts' in body ? netsOf(body.accounts).get(account) : undefined) ?? 0n;

/** Returns a record together with its current state in the ledger. */
export const judgedBy = (
  ledger: Pick<Ledger, 'verdict' | 'standing' | 'isSettled'>,
  record: SignedRecord,
): Omit<HistoryRow, 'change'> => ({
  record,
  verdict: ledger.verdict(record.id) ?? { status: 'pending', reason: 'not judged yet' },
  standing: ledger.standing(record.id) ?? 'unlinked',
  settled: ledger.isSettled(record.id),
});

/** The rows that a search finds, in their order. */
export const searchRows = (
  rows: readonly HistoryRow[],
  search: HistorySearch,
): readonly HistoryRow[] =>
  rows.filter(({ record: { id, body } }) => {
    if ('prefix' in search) return id.startsWith(search.prefix);
    const { refunds } = body as EntryBody;
    return refunds !== undefined && search.refunding.has(refunds);
  });

/** The queries about the history of an account. */
export type Histories = Pick<Node, 'history' | 'searchHistory'>;

/** Makes the queries. They throw a Fault `store_inconsistent` if `read` lacks a record of the ledger. */
export const createHistories = (
  ledger: Pick<Ledger, 'history' | 'search' | 'verdict' | 'standing' | 'isSettled'>,
  read: (id: RecordId) => SignedRecord | undefined,
): Histories => {
  const stored = (id: RecordId): SignedRecord => {
    const record = read(id);
    if (!record)
      throw new Fault('store_inconsistent', `record ${id} is in the index, but not in the store`);
    return record;
  };
  const row = (account: Did, id: RecordId): HistoryRow => {
    const { record, verdict, standing, settled } = judgedBy(ledger, stored(id));
    const counts = verdict.status === 'accepted' && standing === 'stands';
    return { record, verdict, standing, settled, change: counts ? changeOf(record, account) : 0n };
  };
  const history: Node['history'] = (topic, account, since = -Infinity, count = Infinity) => {
    const ids = ledger.history(topic, account, since, count);
    // The search begins at the end, because most queries are about the last days of a history of many years.
    const before =
      since === -Infinity ? -1 : ids.findLastIndex((id) => stored(id).timestamp < since);
    return ids.slice(Math.max(before + 1, ids.length - count)).map((id) => row(account, id));
  };
  return {
    history,
    searchHistory: (topic, account, search) =>
      ledger.search?.(topic, account, search)?.map((id) => row(account, id)) ??
      searchRows(history(topic, account), search),
  };
};
