/** One payment: this node acknowledges a debt. */
import * as z from 'zod';
import type { Node } from '#contracts/node.ts';
import { refused } from '#contracts/outcome.ts';
import { counted } from '#reference/terminal/text.ts';
import { formatAmount, parseAmount } from '../amounts.ts';
import { keyWarningOf, paysUnspendably } from '../credit/forks.ts';
import { explainRefusal } from '../credit/refusals.ts';
import { dateOf } from '../entry-date.ts';
import { idPrefix, refundableOf } from '../entries.ts';
import { currency, currencyOf, memo, ok, person } from '../method.ts';
import { nameOf } from '../people.ts';
import { short } from '../phrases.ts';
import { unitOf } from '../units.ts';
import { earlierPayments, transfersOf, type Earlier } from './earlier.ts';
import { createFindPayee } from './payee.ts';

export const payment = z.strictObject({
  to: person,
  amount: z.string().max(64),
  currency,
  memo: memo.optional(),
  refunds: idPrefix.optional(),
  /** Also to a key that would be refused. */
  anyway: z.boolean().optional(),
  /** Only if this member has signed fewer than `nth` payments with exactly this payee, amount and memo since then. */
  once: z.strictObject({ since: z.int(), nth: z.int().min(1) }).optional(),
  /** Only if the payee could spend it. */
  spendable: z.boolean().optional(),
});

/** A payment that is made twice within this time may be a mistake. */
const TWICE_MS = 5 * 60_000;

type Signed = Pick<Earlier, 'id' | 'timestamp'>;

const twiceText = (payee: string, before: Signed, entry: Signed): string => {
  const seconds = Math.ceil((entry.timestamp - before.timestamp) / 1_000);
  return `you paid ${payee} the same ${counted(seconds, 'second', 'seconds')} ago: entry ${short(before.id)}. If one of the two is a mistake, ask ${payee} to type: npm run node refund ${short(entry.id)}`;
};

export const pay = async (node: Node, asked: z.infer<typeof payment>) => {
  const found = currencyOf(node, asked.currency);
  if (!found.ok) return found;
  const { name, decimals, topic } = found.value;
  const to = createFindPayee(node)(asked.to, asked.anyway === true);
  if (!to.ok) return to;
  const amount = parseAmount(asked.amount, decimals);
  if (!amount.ok) return amount;
  const refunds = asked.refunds === undefined ? undefined : refundableOf(node, asked.refunds);
  if (refunds && !refunds.ok) return refunds;
  const { did } = to.value;
  const { once } = asked;
  const transfers = transfersOf(node, name, did, amount.value);
  const isEqual = (earlier: Earlier): boolean =>
    transfers.includes(earlier.transfer) && earlier.memo === (asked.memo ?? '');
  const equalSince = (since: number): readonly Earlier[] =>
    refunds ? [] : earlierPayments(node, since, [name]).filter(isEqual);
  const before = once
    ? undefined
    : equalSince(node.now() - TWICE_MS).findLast(({ isGivenBack }) => !isGivenBack);
  if (asked.spendable && paysUnspendably(node, topic)) {
    return refused('key_forked', keyWarningOf(node, topic).keyWarning!);
  }
  const paid = await node.pay({
    currency: name,
    to: did,
    amount: amount.value,
    ...(asked.memo === undefined ? {} : { memo: asked.memo }),
    ...(refunds && { refunds: refunds.value.record.id }),
    ...(once && {
      objection() {
        const found = equalSince(once.since)[once.nth - 1];
        return found && refused('paid_already', `entry ${found.id} has paid it`);
      },
    }),
  });
  if (paid.ok) {
    const payee = nameOf(did, node.network.genesis);
    const dated = dateOf(node, paid.value);
    const note =
      to.value.note ??
      (before && twiceText(payee, before, { id: paid.value, timestamp: dated.timestamp }));
    return ok({
      id: paid.value,
      to: payee,
      amount: formatAmount(amount.value, decimals),
      ...unitOf(found.value),
      peers: node.peers().length,
      isRunning: node.address !== undefined,
      ...dated,
      ...(note !== undefined && { note }),
      ...keyWarningOf(node, topic),
    });
  }
  return explainRefusal(node, found.value, amount.value, paid);
};
