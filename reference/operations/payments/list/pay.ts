/**
 * `ledger.pay.list`: signs payments of a checked list, with one commit for all of them.
 *
 * Two terminals may pay one list at once. To search the history before each payment would take too long, so this is a
 * compare-and-swap: a payment is signed only if the member has signed nothing that the caller does not know of.
 */
import * as z from 'zod';
import { ledgerTopic, type Did, type RecordId } from '#contracts/identifiers.ts';
import type { Node, Payment } from '#contracts/node.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import { refusalIfUnspendable } from '../../credit/forks.ts';
import { explainKey } from '../../credit/refusals.ts';
import { parseAmount } from '../../shared/amounts.ts';
import { BATCH_PAYMENTS_MAX } from '../../shared/limits.ts';
import { currencyOf, ok } from '../../shared/method.ts';
import { linkedMembers } from '../../shared/people.ts';
import { payment } from '../pay.ts';
import { createFindPayee, type FindPayee } from '../payee.ts';
import { TAG_PATTERN } from './match.ts';

const listed = payment.omit({ once: true, refunds: true, spendable: true }).extend({
  /** The `tag` that `ledger.pay.check` returned for this payment. */
  tag: z.string().regex(TAG_PATTERN).optional(),
});

export const paymentBatch = z.strictObject({
  payments: z.array(listed).min(1).max(BATCH_PAYMENTS_MAX),
  /**
   * The count `signed` from `ledger.pay.check`, plus the payments since then. Without it, earlier payments do not
   * matter.
   */
  signed: z.int().min(0).optional(),
});

/** Counts the records that this member has signed in all ledgers, also under a replaced key. */
export const createCountSigned = (node: Node): (() => number) => {
  const keys: readonly Did[] = node.council.keysOf(node.did);
  const chains = node.network.genesis.currencies
    .map(({ name }) => node.knowledge(ledgerTopic(name)))
    .flatMap((log) => keys.map((key) => ({ log, key, length: log.clock().get(key) ?? 0 })));
  // This follows only the member's chains, because `clock()` would rebuild the whole version vector after each payment.
  return () =>
    chains.reduce((sum, chain) => {
      const { log, key } = chain;
      while (log.run(key, chain.length + 1, chain.length + 1).length > 0) chain.length += 1;
      return sum + chain.length;
    }, 0);
};

const paymentOf = (
  node: Node,
  findPayee: FindPayee,
  asked: z.infer<typeof listed>,
): Outcome<Payment, string> => {
  const currency = currencyOf(node, asked.currency);
  if (!currency.ok) return currency;
  const payee = findPayee(asked.to, asked.anyway === true);
  if (!payee.ok) return payee;
  const amount = parseAmount(asked.amount, currency.value.decimals);
  if (!amount.ok) return amount;
  const unspendable = !asked.anyway && refusalIfUnspendable(node, currency.value.topic);
  if (unspendable) return unspendable;
  return accepted({
    currency: currency.value.name,
    to: payee.value.did,
    amount: amount.value,
    ...(asked.memo !== undefined && { memo: asked.memo }),
    ...(asked.tag !== undefined && { tag: asked.tag }),
  });
};

const payOne = async (node: Node, payment: Payment): Promise<Outcome<RecordId, string>> => {
  const paid = await node.pay(payment);
  return paid.ok ? paid : explainKey(node, ledgerTopic(payment.currency), paid);
};

/** Stops at the first payment that is refused. The answer has the entries before it, and the refusal. */
export const payBatch = async (node: Node, { payments, signed }: z.infer<typeof paymentBatch>) => {
  const countSigned = createCountSigned(node);
  const findPayee = createFindPayee(node);
  const outcomes: Promise<Outcome<RecordId, string>>[] = [];
  for (const [index, asked] of payments.entries()) {
    const objection = () =>
      signed === undefined || countSigned() === signed + index
        ? undefined
        : refused('paid_already', 'another command may have paid it: check the list again');
    const found = paymentOf(node, findPayee, asked);
    const before = countSigned();
    const outcome = found.ok ? payOne(node, { ...found.value, objection }) : Promise.resolve(found);
    outcomes.push(outcome);
    // If the store fails, `Promise.all` below throws the error.
    outcome.catch(() => undefined);
    // If the payment is signed, the next one need not wait until it is durable. Otherwise it was refused or waits for a
    // peer, and the loop waits for its outcome.
    if (countSigned() === before && !(await outcome).ok) break;
  }
  const settled = await Promise.all(outcomes);
  const ids = settled.flatMap((each) => (each.ok ? [each.value] : []));
  const refusal = settled.find((each) => !each.ok);
  return ok({
    ids,
    refusal: refusal ? { status: refusal.status, reason: refusal.reason } : null,
    peers: linkedMembers(node).length,
    isRunning: node.address !== undefined,
  });
};
