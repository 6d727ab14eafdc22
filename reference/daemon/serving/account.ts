/**
 * Computes the account of a node's own member for the live page: the amount that the member can spend, and the status
 * of the newest payments.
 */
import type { Currency } from '#contracts/genesis.ts';
import { ledgerTopic, type RecordId, type Topic } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import type { EntryBody } from '#contracts/records.ts';
import { isStoppedByFork } from '#reference/operations/credit/forks.ts';
import { shortfallsIn } from '#reference/operations/credit/shortfalls.ts';
import { createNewest } from '#reference/operations/overview/newest.ts';
import { createShow, PAYMENTS_MAX } from '#reference/operations/overview/shown.ts';
import {
  bookingOf,
  inOrder,
  isCounting,
  rulingsOf,
  type Booking,
} from '#reference/operations/payments/journal.ts';
import { formatAmount } from '#reference/operations/shared/amounts.ts';
import { unitText } from '#reference/operations/shared/units.ts';
import type { Overview, OwnAccount, OwnPayment } from '#reference/picture/live/scene.ts';

/**
 * The newest bookings (entries, and rulings of the stewards on disputes) that name the member, also under a replaced
 * key, oldest first.
 */
const bookingsOf = (node: Node, topic: Topic, { payments }: Overview): readonly Booking[] => {
  const keys = node.council.keysOf(node.did);
  const byDate = keys.flatMap((key) => node.history(topic, key, undefined, PAYMENTS_MAX));
  // A new entry from a computer whose clock is behind is not among the last ones by date.
  const arrived = payments.items
    .flatMap(({ id, entry }) => (entry ? bookingOf(node.judged(id as RecordId), null) : []))
    .filter(({ nets }) => keys.some((key) => nets.has(key)));
  const ids = [...byDate, ...arrived].map(({ record }) => record.id);
  const entries = createNewest(node, topic)(PAYMENTS_MAX, ids);
  return inOrder(entries, rulingsOf(node, topic, new Set(keys))).slice(-PAYMENTS_MAX);
};

const paymentsOf = (node: Node, currency: Currency, overview: Overview): readonly OwnPayment[] => {
  const keys = node.council.keysOf(node.did);
  const bookings = bookingsOf(node, ledgerTopic(currency.name), overview);
  const show = createShow(node, currency);
  const changeOf = ({ nets }: Booking): bigint =>
    keys.reduce((sum, key) => sum + (nets.get(key) ?? 0n), 0n);
  const givenBack = ({ record: { id } }: Booking): bigint =>
    bookings
      .filter((each) => isCounting(each) && keys.includes(each.record.author))
      .filter(({ record }) => (record.body as EntryBody).refunds === id)
      .reduce((sum, each) => sum - changeOf(each), 0n);

  return bookings.toReversed().flatMap((booking): readonly OwnPayment[] => {
    const change = changeOf(booking);
    // Such a ruling only moves the balance of a replaced key to the new one.
    if (booking.isRuling && change === 0n) return [];
    const { refunds } = booking.record.body as EntryBody;
    const isReceived = change > 0n && isCounting(booking) && !booking.isRuling && !refunds;
    const given = givenBack(booking);
    return [
      {
        ...show(booking),
        change: formatAmount(change, currency.decimals, true),
        ...(isReceived && {
          refund: given === 0n ? 'possible' : given < change ? 'partial' : 'made',
        }),
      },
    ];
  });
};

const spendableIn = (node: Node, topic: Topic): bigint => {
  const { balance, limit } = node.credit(topic, node.did);
  const isStopped =
    node.home().objection !== undefined ||
    node.council.successorOf(node.did) !== undefined ||
    isStoppedByFork(node, topic);
  return isStopped || balance + limit < 0n ? 0n : balance + limit;
};

const shortfallIn = (node: Node, currency: Currency): string | undefined => {
  const own = shortfallsIn(node, currency).find(({ did }) => did === node.did);
  return (
    own &&
    `You are ${own.amount} ${unitText(own)} short of credit, because the credit check ignores ${own.cause}. Ask a steward to make up for it.`
  );
};

interface Cached {
  readonly version: string;
  readonly payments: readonly OwnPayment[];
  readonly shortfall: string | undefined;
}

/** Makes a function that returns the account in the currency of an overview. It reads payments only after a change. */
export const createAccount = (node: Node): ((overview: Overview) => OwnAccount) => {
  const cache = new Map<Topic, Cached>();
  return (overview) => {
    const currency = node.network.genesis.currencies.find(
      ({ name }) => name === overview.currency,
    )!;
    const topic = ledgerTopic(currency.name);
    const { certified, accepted } = node.council.view();
    const version = [certified, accepted, overview.fingerprint].join();
    if (cache.get(topic)?.version !== version) {
      cache.set(topic, {
        version,
        payments: paymentsOf(node, currency, overview),
        shortfall: shortfallIn(node, currency),
      });
    }
    const { payments, shortfall } = cache.get(topic)!;
    const unconfirmed = node.unconfirmed(topic);
    return {
      id: `${node.network.id} ${node.did}`,
      spendable: formatAmount(spendableIn(node, topic), currency.decimals),
      ...(shortfall && { shortfall }),
      payments: payments.map((each) =>
        unconfirmed.has(each.id as RecordId) ? { ...each, isUnconfirmed: true } : each,
      ),
    };
  };
};
