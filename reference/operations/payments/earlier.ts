/** Finds the payments that this node's member has signed, for the guards against paying twice. */
import { ledgerTopic, type Did, type RecordId, type Topic } from '#contracts/identifiers.ts';
import type { Node, Payment } from '#contracts/node.ts';
import { netsOf, type EntryBody, type SignedRecord } from '#contracts/records.ts';
import { isCounting } from './journal.ts';

export interface Earlier {
  readonly id: RecordId;
  readonly timestamp: number;
  /** The payment's currency, payee and amount as one text. */
  readonly transfer: string;
  /** The memo, or '' if the payment has none. */
  readonly memo: string;
  /** Somebody has signed an entry that gives it back. */
  readonly isGivenBack: boolean;
}

const transferOf = (currency: string, payee: Did, amount: bigint): string =>
  `${currency} ${payee} ${amount}`;

/**
 * The values of `transfer` that an equal earlier payment can have. It may have gone to a key that the payee has
 * replaced since.
 */
export const transfersOf = (
  node: Node,
  currency: string,
  payee: Did,
  amount: bigint,
): readonly string[] => node.council.keysOf(payee).map((key) => transferOf(currency, key, amount));

/** The `transfer` of an entry by this member, if it has exactly one payee. */
const transferIn = (
  { body }: SignedRecord,
  currency: string,
  own: readonly Did[],
): string | undefined => {
  const [payee, ...others] = [...netsOf((body as EntryBody).accounts)].filter(
    ([did]) => !own.includes(did),
  );
  return payee && others.length === 0 ? transferOf(currency, ...payee) : undefined;
};

/**
 * The records of an author that count (take effect in the ledger) and are dated `since` or later, oldest first. Dates
 * never decrease along a chain, so the search stops at the first older one.
 */
const chainSince = (
  node: Node,
  topic: Topic,
  author: Did,
  since: number,
): readonly SignedRecord[] => {
  const held = node.knowledge(topic);
  const records: SignedRecord[] = [];
  for (let sequence = held.clock().get(author) ?? 0; sequence > 0; sequence -= 1) {
    const rows = held.run(author, sequence, sequence).map((id) => node.judged(id));
    const counting = rows.filter(isCounting).map(({ record }) => record);
    const recent = counting.filter(({ timestamp }) => timestamp >= since);
    if (counting.length > 0 && recent.length === 0) break;
    records.push(...recent);
  }
  return records.reverse();
};

/**
 * The entries since a time with which this member has made exactly this payment, oldest first. It reads only her own
 * chains, because she may have received thousands of payments since then.
 */
export const equalEntries = (node: Node, payment: Payment, since: number): readonly RecordId[] => {
  const { currency, to, amount, memo = '', refunds } = payment;
  const own = node.council.keysOf(node.did);
  const transfers = new Set<string | undefined>(transfersOf(node, currency, to, amount));
  const isEqual = (record: SignedRecord): boolean => {
    if (record.kind !== 'icn/entry/1') return false;
    const body = record.body as EntryBody;
    const isAlike = (body.memo ?? '') === memo && body.refunds === refunds;
    return isAlike && transfers.has(transferIn(record, currency, own));
  };
  return own
    .flatMap((key) => chainSince(node, ledgerTopic(currency), key, since).filter(isEqual))
    .sort((one, other) => one.timestamp - other.timestamp)
    .map(({ id }) => id);
};

/**
 * The payments that this member has signed since a time, also under a replaced key. The oldest come first, but refunded
 * payments come after all others.
 */
export const earlierPayments = (
  node: Node,
  since: number,
  currencies = node.network.genesis.currencies.map(({ name }) => name),
): readonly Earlier[] => {
  const own = node.council.keysOf(node.did);
  const paymentsIn = (currency: string): readonly Earlier[] => {
    const records = own
      .flatMap((key) => node.history(ledgerTopic(currency), key, since))
      .filter(({ verdict, standing }) => verdict.status === 'accepted' && standing === 'stands')
      .map(({ record }) => record);
    const refunded = new Set(records.map(({ body }) => (body as EntryBody).refunds));
    // An entry may name two of this member's keys.
    const distinct = [...new Map(records.map((each) => [each.id, each])).values()];
    return distinct.flatMap((record) => {
      const { id, timestamp, author, body } = record;
      const { memo = '', refunds } = body as EntryBody;
      const transfer = own.includes(author) && !refunds && transferIn(record, currency, own);
      return transfer ? [{ id, timestamp, transfer, memo, isGivenBack: refunded.has(id) }] : [];
    });
  };
  return currencies
    .flatMap(paymentsIn)
    .toSorted((one, other) => Number(one.isGivenBack) - Number(other.isGivenBack));
};
