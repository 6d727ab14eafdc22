/** Prepares texts and payments for a page that shows a node's overview. */
import type { Currency } from '#contracts/genesis.ts';
import { ledgerTopic } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import type { EntryBody } from '#contracts/records.ts';
import type { ShownPayment } from '#reference/picture/live/scene.ts';
import { printable } from '#reference/terminal/printable.ts';
import { frozenKeys } from '../credit/forks.ts';
import { unmovedIds } from '../credit/unmoved.ts';
import { disputedIn, isCounting, timeOf, transferOf, type Booking } from '../payments/journal.ts';
import { nameOf } from '../shared/people.ts';
import { noteOf } from '../shared/phrases.ts';

/** The limit of a list of payments. */
export const PAYMENTS_MAX = 100;
/** A longer text is shortened. */
const CHARACTERS_MAX = 500;

/** Makes an untrusted text safe to show: without control characters and with at most `CHARACTERS_MAX` characters. */
export const bounded = (text: string): string =>
  printable(
    text.length > CHARACTERS_MAX
      ? `${text.slice(0, CHARACTERS_MAX - 3).replace(/\p{Surrogate}$/u, '')}...`
      : text,
  );

const paymentOf = (
  node: Node,
  decimals: number,
  booking: Booking,
  marks: { readonly disputed: boolean; readonly frozen: boolean; readonly unmoved: boolean },
): ShownPayment => {
  const { record, verdict, standing, nets, memo, estimate, isRuling } = booking;
  const lines = [...nets].map(([did, amount]) => ({ did, amount }));
  const { from, to, amount } = transferOf(node, decimals, lines);
  const author = nameOf(record.author, node.network.genesis);
  const { refunds } = record.body as EntryBody;
  const kind = isRuling ? 'ruling' : 'entry';
  const note = noteOf({ kind, ...verdict, standing, author, refunds, ...marks, estimate });
  return {
    id: record.id,
    ...(!isRuling && { entry: `${author}#${record.sequence}` }),
    from: bounded(from),
    to: bounded(to),
    amount,
    atMs: timeOf(booking),
    ...(memo && { memo: bounded(memo) }),
    counts: isCounting(booking),
    isFinal: booking.settled,
    ...(note && { note }),
  };
};

/** Makes a function that shows a booking of this currency. The function is valid until the ledger changes. */
export const createShow = (
  node: Node,
  currency: Currency,
): ((booking: Booking) => ShownPayment) => {
  const { name, decimals } = currency;
  const disputed = disputedIn(node, ledgerTopic(name));
  const frozen = frozenKeys(node);
  const unmoved = unmovedIds(node, currency);
  return (booking) =>
    paymentOf(node, decimals, booking, {
      disputed: disputed.has(booking.record.id),
      frozen: frozen.has(booking.record.author),
      unmoved: unmoved.has(booking.record.id),
    });
};
