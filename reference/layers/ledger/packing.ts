/**
 * Packing: converts the rows of the incremental ledger to JSON and back, so that a restart does not validate every
 * record again.
 *
 * A row never changes, because a verdict depends only on the record's causal history. So each row is stored once, and
 * only with the results of validation. Chains, receipts and balances are computed from the rows again, by the code that
 * inserts records.
 */
import type { Did, Json, RecordId, Topic } from '#contracts/identifiers.ts';
import type { LedgerStatus } from '#contracts/ledger.ts';
import type { PackedLists } from '#reference/layers/shared/columns/columns.ts';
import type { PackedIds } from '#reference/layers/shared/columns/ids.ts';
import { openAccount, openChain } from './balances.ts';
import type { Disputes, DisputeOrRefund } from './disputes.ts';
import { indexRow } from './insert.ts';
import { ROOT, type Chain, type Row, type Rows, type LedgerState } from './state.ts';

/** The format in which rows are stored on disk. The names of its fields must not change. */
type Packed = {
  readonly ids: PackedIds;
  readonly timestamps: string;
  readonly previous: string;
  /** The frontier vectors, from `Rows.vectors`. */
  readonly sights: PackedLists;
  /** The numbers of the newest certificates, from `Rows.certificateNumbers`. */
  readonly seen: string;
  readonly accounts: readonly (readonly [Topic, Did])[];
  /** The account of each net, as an index into `accounts`. */
  readonly netAccounts: readonly number[];
  /** The amount of each net. A bigint is stored as a string. */
  readonly netAmounts: readonly (number | string)[];
  readonly netEnds: string;
  /** The topic and the author of each row that begins a chain. */
  readonly chains: { readonly [row: Row]: readonly [Topic, Did] };
  readonly verdicts: readonly (readonly [Row, LedgerStatus, string])[];
  /** The disputes and refunds. */
  readonly remarks: readonly (readonly [RecordId, DisputeOrRefund])[];
};

/** Packs the rows of these records, which must be consecutive. See `Packing.pack` in contracts/packing.ts. */
export const packRows = (
  rows: Rows,
  { byId }: Disputes,
  ids: readonly RecordId[],
): Packed | undefined => {
  const packedIds = rows.ids.pack(ids);
  if (!packedIds) return undefined;
  const { from } = packedIds;
  const to = from + ids.length;
  const packed = ids.map((_, offset) => from + offset);
  const nets = [rows.netStarts.at(from), rows.netStarts.at(to)] as const;
  const netAccounts = rows.netAccounts.slice(...nets);
  const accounts = new Map([...new Set(netAccounts)].map((account, index) => [account, index]));
  const firsts = packed.filter((row) => rows.previous.at(row) === ROOT);
  return {
    ids: packedIds,
    timestamps: rows.timestamps.pack(from, to),
    previous: rows.previous.pack(from, to),
    sights: rows.vectors.pack(from, to),
    seen: rows.certificateNumbers.pack(from, to),
    accounts: [...accounts.keys()].map(({ topic, did }) => [topic, did]),
    netAccounts: netAccounts.map((account) => accounts.get(account)!),
    netAmounts: rows.netAmounts
      .slice(...nets)
      .map((amount) => (typeof amount === 'bigint' ? String(amount) : amount)),
    netEnds: rows.netStarts.pack(from + 1, to + 1),
    chains: Object.fromEntries(
      firsts.map((row) => {
        const { topic, author } = rows.branches[row]!.chain;
        return [row, [topic, author]];
      }),
    ),
    verdicts: packed.flatMap((row) => {
      const verdict = rows.verdicts.get(row);
      return verdict ? [[row, verdict.status, verdict.reason] as const] : [];
    }),
    remarks: ids.filter((id) => byId.has(id)).map((id) => [id, byId.get(id)!]),
  };
};

/**
 * Appends packed rows, and returns the chains that have grown. The caller must then update their frontiers and balances
 * with `rebook`. See `Packing.unpack` in contracts/packing.ts.
 */
export const unpackRows = (
  state: LedgerState,
  disputes: Disputes,
  json: Json,
): ReadonlySet<Chain> => {
  const { rows } = state;
  const packed = json as Packed;
  rows.ids.unpack(packed.ids);
  rows.timestamps.unpack(packed.timestamps);
  rows.previous.unpack(packed.previous);
  rows.vectors.unpack(packed.sights);
  rows.certificateNumbers.unpack(packed.seen);
  rows.netStarts.unpack(packed.netEnds);
  const accounts = packed.accounts.map((name) => openAccount(state, ...name));
  for (const index of packed.netAccounts) rows.netAccounts.push(accounts[index]!);
  for (const amount of packed.netAmounts) {
    rows.netAmounts.push(typeof amount === 'string' ? BigInt(amount) : amount);
  }
  for (const [row, status, reason] of packed.verdicts) rows.verdicts.set(row, { status, reason });

  const grown = new Set<Chain>();
  for (let row = packed.ids.from; row < rows.ids.next; row++) {
    const previous = rows.previous.at(row);
    const chain =
      previous === ROOT ? openChain(state, ...packed.chains[row]!) : rows.branches[previous]?.chain;
    indexRow(rows, row, chain);
    if (chain) grown.add(chain);
  }
  for (const [id, disputeOrRefund] of packed.remarks) disputes.add(id, disputeOrRefund);
  return grown;
};
