/**
 * The methods `ledger.pay` and `ledger.pay.preview`, which sign or preview one payment. With a payment, this node
 * acknowledges a debt.
 */
import * as z from 'zod';
import { ledgerTopic, type Topic } from '#contracts/identifiers.ts';
import type { Node, Payment } from '#contracts/node.ts';
import { accepted, refused } from '#contracts/outcome.ts';
import { counted } from '#reference/terminal/text.ts';
import { keyWarningOf, refusalIfUnspendable } from '../credit/forks.ts';
import { explainRefusal } from '../credit/refusals.ts';
import { formatAmount, parseAmount } from '../shared/amounts.ts';
import { idPrefix, refundableOf } from '../shared/entries.ts';
import { dateOf } from '../shared/entry-date.ts';
import { currency, currencyOf, memo, ok, person } from '../shared/method.ts';
import { linkedMembers, nameOf } from '../shared/people.ts';
import { short } from '../shared/phrases.ts';
import { unitOf } from '../shared/units.ts';
import { equalEntries, lastEqualPayment, type Earlier } from './earlier.ts';
import { createFindPayee } from './payee.ts';
import { awaitTurn, previewOf } from './preview.ts';

export const payment = z.strictObject({
  to: person,
  amount: z.string().max(64),
  currency,
  memo: memo.optional(),
  refunds: idPrefix.optional(),
  /** Whether to pay even if the payee is no member, or could not spend the amount. */
  anyway: z.boolean().optional(),
  /**
   * Pays only if this member has signed fewer than `nth` payments with exactly this payee, amount and memo from the
   * time `since` on.
   */
  once: z.strictObject({ since: z.int(), nth: z.int().min(1) }).optional(),
  /** With this, `anyway` confirms only the payee, who must still be able to spend the amount. */
  spendable: z.boolean().optional(),
});

/** A payment that is made twice within this time may be a mistake. */
const TWICE_MS = 5 * 60_000;
/** The search for such a payment goes back about this many own records, so that it stays fast after a long list. */
const TWICE_RECORDS = 500;

type Asked = z.infer<typeof payment>;

const twiceText = (payee: string, before: Earlier, nowMs: number): string => {
  const seconds = Math.max(0, Math.ceil((nowMs - before.timestamp) / 1_000));
  return `you paid ${payee} the same ${counted(seconds, 'second', 'seconds')} ago: entry ${short(before.id)}`;
};

/** An equal payment of the last minutes that was not given back. */
const recentTwin = (node: Node, draft: Payment): Earlier | undefined => {
  if (draft.refunds) return undefined;
  const held = node.knowledge(ledgerTopic(draft.currency));
  const sequence = (held.clock().get(node.did) ?? 0) - TWICE_RECORDS;
  const [oldest] = sequence > 0 ? held.run(node.did, sequence, sequence) : [];
  const oldestMs = oldest ? node.judged(oldest).record.timestamp : 0;
  return lastEqualPayment(node, draft, Math.max(oldestMs, node.now() - TWICE_MS));
};

const readPayment = (node: Node, asked: Asked) => {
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
  const unspendable = (asked.spendable || !asked.anyway) && refusalIfUnspendable(node, topic);
  if (unspendable) return unspendable;
  const draft: Payment = {
    currency: name,
    to: did,
    amount: amount.value,
    ...(asked.memo === undefined ? {} : { memo: asked.memo }),
    ...(refunds && { refunds: refunds.value.record.id }),
    ...(once && {
      objection() {
        const found = equalEntries(node, draft, once.since)[once.nth - 1];
        return found && refused('paid_already', `entry ${found} has paid it`);
      },
    }),
  };
  return accepted({ currency: found.value, draft, note: to.value.note });
};

/** Reads a payment without the refusals that a person can overrule. */
const readLeniently = (node: Node, asked: Asked) =>
  readPayment(node, { ...asked, anyway: true, spendable: false });

export const pay = async (node: Node, asked: Asked) => {
  const read = readPayment(node, asked);
  if (!read.ok) {
    // A caller that repeats a payment must learn that it is made, even if its payee is no member by now.
    const lenient = readLeniently(node, asked);
    return (lenient.ok && lenient.value.draft.objection?.()) || read;
  }
  const { currency, draft } = read.value;
  const before = asked.once ? undefined : recentTwin(node, draft);
  const paid = await node.pay(draft);
  if (!paid.ok) return explainRefusal(node, currency, draft.amount, paid);
  const payee = nameOf(draft.to, node.network.genesis);
  const dated = dateOf(node, paid.value);
  const note =
    read.value.note ??
    (before &&
      `${twiceText(payee, before, dated.timestamp)}. If one of the two is a mistake, ask ${payee} to type: npm run node refund ${short(paid.value)}`);
  return ok({
    id: paid.value,
    to: payee,
    amount: formatAmount(draft.amount, currency.decimals),
    ...unitOf(currency),
    peers: linkedMembers(node).length,
    isRunning: node.address !== undefined,
    ...dated,
    ...(note !== undefined && { note }),
    ...keyWarningOf(node, currency.topic),
  });
};

/**
 * The earliest date that this node's next entry can have, whatever the clock does. Dates never decrease along a chain.
 */
const earliestNextDate = (node: Node, topic: Topic): number => {
  const tips = node
    .knowledge(topic)
    .tips()
    .filter(({ author }) => author === node.did);
  return tips.length === 1 ? node.judged(tips[0]!.id).record.timestamp : 0;
};

/**
 * Previews a payment. With the `once` of this answer, `pay` signs only if no equal payment was signed after the
 * preview. A preview that is given a `once` reports `paid_already` even if the same payment would by now be refused for
 * another reason.
 */
export const previewPayment = async (node: Node, asked: Asked) => {
  const lenient = readLeniently(node, asked);
  if (!lenient.ok) return lenient;
  const { currency, draft } = lenient.value;
  const since = earliestNextDate(node, currency.topic);
  // A payment that is signed while the preview waits must count as a later one.
  const once = { since, nth: equalEntries(node, draft, since).length + 1 };
  const read = (await awaitTurn(node, currency.name, draft.objection)) ?? readPayment(node, asked);
  if (!read.ok) return read;
  const preview = previewOf(node, currency, draft);
  if (!preview.ok) return preview;
  const before = recentTwin(node, draft);
  const note = read.value.note ?? (before && twiceText(preview.value.to, before, node.now()));
  return ok({ ...preview.value, once, ...(note !== undefined && { note }) });
};
