/**
 * The journal of a ledger: everything that changes balances, in the order in which people read it, with the balances
 * after each line. These are the entries, and the rulings with which the stewards (the members who make final
 * decisions) end disputes.
 */
import type { Decision, Ruling } from '#contracts/certificates.ts';
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import type { HistoryRow, Node } from '#contracts/node.ts';
import { netsOf, type EntryBody, type SignedRecord } from '#contracts/records.ts';
import { stateOf } from '../disputes/state.ts';
import { formatAmount } from '../shared/amounts.ts';
import { nameOf } from '../shared/people.ts';

/** An entry or a ruling, without the balances after it. */
export interface Booking extends Omit<HistoryRow, 'change'> {
  /** The net amount for each account, in minor units. */
  readonly nets: ReadonlyMap<Did, bigint>;
  readonly memo: string | null;
  /** The estimated time of signing if the record's date is wrong, and otherwise null. */
  readonly estimate: number | null;
  readonly isRuling: boolean;
}

/** A ruling, and the proposal that contains it. */
interface RulingRecord {
  readonly record: SignedRecord;
  readonly ruling: Ruling;
}

/** One account in a booking, in minor units. */
export interface JournalLine {
  readonly did: Did;
  readonly amount: bigint;
  /** The balance of the account after the booking. It is correct only for an account whose journal was asked for. */
  readonly balance: bigint;
}

export interface JournalRow extends Omit<Booking, 'nets'> {
  readonly lines: readonly JournalLine[];
  /** Whether its lines change balances. */
  readonly counts: boolean;
  /** The sum of the changes to the accounts of this journal. `total` is the sum of their balances after this row. */
  readonly change: bigint;
  readonly total: bigint;
}

/** When a booking was signed, as far as anybody knows, in milliseconds since 1970. */
export const timeOf = ({ estimate, record }: Pick<Booking, 'estimate' | 'record'>): number =>
  estimate ?? record.timestamp;

/** An entry as a booking. */
export const bookingOf = (
  { record, verdict, standing, settled }: Omit<HistoryRow, 'change'>,
  estimate: number | null,
): Booking => {
  const { accounts, memo = null } = record.body as EntryBody;
  const nets = netsOf(accounts);
  return { record, verdict, standing, settled, nets, memo, estimate, isRuling: false };
};

/** An accepted ruling as a booking. It always counts, and is final. */
export const bookingOfRuling = ({ record, ruling }: RulingRecord): Booking => ({
  record,
  verdict: { status: 'accepted', reason: '' },
  standing: 'stands',
  settled: true,
  nets: netsOf(ruling.accounts),
  memo: ruling.reason,
  estimate: null,
  isRuling: true,
});

/** Whether a booking changes balances. */
export const isCounting = ({ verdict, standing }: Pick<Booking, 'verdict' | 'standing'>): boolean =>
  verdict.status === 'accepted' && standing === 'stands';

/** The names of the accounts whose balance falls, the names of those whose balance rises, and the amount. */
export const transferOf = (
  node: Node,
  decimals: number,
  lines: readonly Omit<JournalLine, 'balance'>[],
) => {
  const namesOf = (sign: bigint): string =>
    lines
      .filter(({ amount }) => sign * amount > 0n)
      .map(({ did }) => nameOf(did, node.network.genesis))
      .join(', ');
  const paid = lines.reduce((sum, { amount }) => (amount > 0n ? sum + amount : sum), 0n);
  return { from: namesOf(-1n), to: namesOf(1n), amount: formatAmount(paid, decimals) };
};

/** The fields of a booking that the history and the feed both return. */
export const bookingView = (
  node: Node,
  decimals: number,
  booking: Omit<Booking, 'nets'> & { readonly lines: readonly Omit<JournalLine, 'balance'>[] },
) => {
  const { record, verdict, standing, settled, memo } = booking;
  return {
    id: record.id,
    kind: booking.isRuling ? ('ruling' as const) : ('entry' as const),
    author: nameOf(record.author, node.network.genesis),
    sequence: record.sequence,
    timestamp: record.timestamp,
    ...transferOf(node, decimals, booking.lines),
    status: verdict.status,
    reason: verdict.reason,
    standing,
    settled,
    refunds: (record.body as EntryBody).refunds ?? null,
    memo,
  };
};

/** The entries with an open dispute. */
export const disputedIn = (node: Node, topic: Topic): ReadonlySet<RecordId> =>
  new Set(
    node
      .disputes(topic)
      .flatMap(({ dispute }) => (stateOf(node, dispute) === 'open' ? dispute.entry : [])),
  );

const entriesOf = (node: Node, topic: Topic, accounts: readonly Did[]): readonly Booking[] => {
  const rows = new Map<RecordId, HistoryRow>();
  for (const account of accounts) {
    for (const row of node.history(topic, account)) rows.set(row.record.id, row);
  }
  const { ids, estimates } = node.chronicle(topic);
  return ids
    .flatMap((id) => rows.get(id) ?? [])
    .map((row) => bookingOf(row, estimates.get(row.record.id) ?? null));
};

/**
 * The ruling in a decision, if it has one for this topic. In a currency that the stewards added, the ruling is wrapped
 * in another decision, called a notice.
 */
const rulingIn = (node: Node, topic: Topic, decision: Decision): Ruling | undefined => {
  const ruling = node.decisions.carriedBy(decision) ?? decision;
  return ruling.kind === 'ruling' && ruling.topic === topic ? ruling : undefined;
};

/** Rulings that this node has accepted, and their records. */
export const rulingsIn = (
  node: Node,
  topic: Topic,
): readonly { readonly record: SignedRecord<'icn/proposal/1'>; readonly ruling: Ruling }[] =>
  node.council
    .certificates()
    .slice(0, node.council.view().accepted)
    .filter(({ proposal }) => !node.decisions.isWaiting(proposal.id))
    .flatMap(({ proposal }) => {
      const ruling = rulingIn(node, topic, proposal.body.decision);
      return ruling ? [{ record: proposal, ruling }] : [];
    });

/** The rulings that change the balance of one of these accounts, by default of any account. */
export const rulingsOf = (
  node: Node,
  topic: Topic,
  accounts?: ReadonlySet<Did>,
): readonly Booking[] =>
  rulingsIn(node, topic)
    .map(bookingOfRuling)
    .filter(({ nets }) =>
      [...nets].some(([did, net]) => net !== 0n && (accounts?.has(did) ?? true)),
    );

/** Each ruling comes before the first entry that was signed after it. */
export const inOrder = (
  entries: readonly Booking[],
  rulings: readonly Booking[],
): readonly Booking[] => {
  const all = [...entries];
  for (const ruling of rulings) {
    const next = all.findIndex((each) => timeOf(each) > timeOf(ruling));
    all.splice(next === -1 ? all.length : next, 0, ruling);
  }
  return all;
};

/** The entries and rulings that name one of these accounts, with the balances after each. */
export const journalOf = (
  node: Node,
  topic: Topic,
  accounts: readonly Did[],
): readonly JournalRow[] => {
  const own = new Set(accounts);
  const balances = new Map<Did, bigint>();
  let total = 0n;
  const bookings = inOrder(entriesOf(node, topic, accounts), rulingsOf(node, topic, own));
  return bookings.map(({ nets, ...booking }) => {
    const counts = isCounting(booking);
    let change = 0n;
    const lines = [...nets].map(([did, amount]) => {
      const balance = (balances.get(did) ?? 0n) + (counts ? amount : 0n);
      balances.set(did, balance);
      if (counts && own.has(did)) change += amount;
      return { did, amount, balance };
    });
    total += change;
    return { ...booking, lines, counts, change, total };
  });
};
