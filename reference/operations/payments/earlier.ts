/** Finds the payments that this node's member has signed, for the guards against paying twice. */
import { ledgerTopic, type Did, type RecordId } from '#contracts/identifiers.ts';
import type { Node, Payment } from '#contracts/node.ts';
import type { EntryBody } from '#contracts/records.ts';
import { isCounting } from './journal.ts';
import { ownPayments, transferOf, type OwnPayment } from './own-payments.ts';

/** A payment of this member that is no refund. */
export interface Earlier extends Pick<OwnPayment, 'id' | 'timestamp' | 'transfer' | 'memo'> {
  /** Somebody has signed an entry that gives it back. */
  readonly isGivenBack: boolean;
}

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

/** The payments since a time that equal this one, oldest first. */
const equalPayments = (node: Node, payment: Payment, since: number): readonly OwnPayment[] => {
  const { currency, to, amount, memo = '', refunds } = payment;
  const transfers = transfersOf(node, currency, to, amount);
  return ownPayments(node, currency, since, { transfers, memo })
    .flatMap((ofKey) => ofKey.filter((each) => each.refunds === refunds))
    .sort((one, other) => one.timestamp - other.timestamp || one.sequence - other.sequence);
};

/** The entries since a time with which this member has made exactly this payment, oldest first. */
export const equalEntries = (node: Node, payment: Payment, since: number): readonly RecordId[] =>
  equalPayments(node, payment, since).map(({ id }) => id);

/** Marks each payment for which a refund counts that is dated `since` or later. */
const withRefunds = (
  node: Node,
  currency: string,
  payments: readonly OwnPayment[],
  since: number,
): readonly Earlier[] => {
  const refunding = new Set(payments.map(({ id }) => id));
  const refunded = new Set(
    node.council
      .keysOf(node.did)
      .flatMap((key) => node.searchHistory(ledgerTopic(currency), key, { refunding }))
      .filter((row) => isCounting(row) && row.record.timestamp >= since)
      .map(({ record }) => (record.body as EntryBody).refunds),
  );
  return payments.map(({ id, timestamp, transfer, memo }) => ({
    id,
    timestamp,
    transfer,
    memo,
    isGivenBack: refunded.has(id),
  }));
};

/** The newest payment since a time that equals this one and was not given back. */
export const lastEqualPayment = (
  node: Node,
  payment: Payment,
  since: number,
): Earlier | undefined => {
  for (const equal of equalPayments(node, payment, since).toReversed()) {
    const [earlier] = withRefunds(node, payment.currency, [equal], since);
    if (!earlier!.isGivenBack) return earlier;
  }
  return undefined;
};

const inHistoryOrder = (one: OwnPayment, other: OwnPayment): number =>
  one.timestamp - other.timestamp || (one.id < other.id ? -1 : 1);

/**
 * The payments that this member has signed since a time, also under a replaced key. The oldest come first, but refunded
 * payments come after all others. Of the entries that she has received, it reads only the refunds of these payments.
 */
export const earlierPayments = (
  node: Node,
  since: number,
  currencies = node.network.genesis.currencies.map(({ name }) => name),
): readonly Earlier[] =>
  currencies
    .flatMap((currency) => {
      const payments = ownPayments(node, currency, since).flatMap((ofKey) =>
        ofKey.filter(({ refunds }) => !refunds).sort(inHistoryOrder),
      );
      return withRefunds(node, currency, payments, since);
    })
    .toSorted((one, other) => Number(one.isGivenBack) - Number(other.isGivenBack));
