/** What a payment or a refund would do, for a person who reads it before the node signs. */
import type { Currency } from '#contracts/genesis.ts';
import { ledgerTopic } from '#contracts/identifiers.ts';
import type { Node, Payment } from '#contracts/node.ts';
import { refused } from '#contracts/outcome.ts';
import { formatAmount } from '../amounts.ts';
import { isStoppedByFork, keyWarningOf } from '../credit/forks.ts';
import { overLimit } from '../credit/refusals.ts';
import { ok } from '../method.ts';
import { nameOf } from '../people.ts';
import { unitOf } from '../units.ts';

/** This objection stops a payment directly before its signature. */
const ONLY_A_PREVIEW = refused('paid_already', 'a preview signs nothing');

/**
 * Signs nothing. It waits, as a payment does, until the node holds all its own records and has signed the payments
 * that waited before it. So the objection of the payment sees them.
 */
export const previewOf = async (node: Node, currency: Currency, payment: Payment) => {
  const objection = () => payment.objection?.() ?? ONLY_A_PREVIEW;
  const stopped = await node.pay({ ...payment, objection });
  if (!stopped.ok && stopped !== ONLY_A_PREVIEW) return stopped;

  const { to, amount } = payment;
  const topic = ledgerTopic(currency.name);
  const warning = keyWarningOf(node, topic);
  if (isStoppedByFork(node, topic)) return refused('sequence_conflict', warning.keyWarning!);
  const { balance, limit } = node.credit(topic, node.did);
  if (amount > balance + limit) return refused('over_limit', overLimit(node, currency, amount));
  const after = (node.balances(topic).get(node.did) ?? 0n) - amount;
  return ok({
    to: nameOf(to, node.network.genesis),
    did: to,
    amount: formatAmount(amount, currency.decimals),
    ...unitOf(currency),
    /** The balance of the payer after it. */
    after: formatAmount(after, currency.decimals, true),
    ...warning,
  });
};
