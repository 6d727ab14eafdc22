/** Computes what a payment or a refund would do, so that a person can read it before the node signs. */
import type { Currency } from '#contracts/genesis.ts';
import { ledgerTopic } from '#contracts/identifiers.ts';
import type { Node, Payment } from '#contracts/node.ts';
import { refused } from '#contracts/outcome.ts';
import { isStoppedByFork, keyWarningOf, refusalIfReplaced } from '../credit/forks.ts';
import { overLimit } from '../credit/refusals.ts';
import { formatAmount } from '../shared/amounts.ts';
import { ok } from '../shared/method.ts';
import { nameOf } from '../shared/people.ts';
import { unitOf } from '../shared/units.ts';

/** This objection stops a payment directly before its signature. */
const ONLY_A_PREVIEW = refused('paid_already', 'a preview signs nothing');

/**
 * Waits, as a payment does, until the node holds all its own records, and earlier payments are durable. Returns a
 * refusal if the node may not sign, or if `objection` has one.
 */
export const awaitTurn = async (node: Node, currency: string, objection?: Payment['objection']) => {
  const stop = () => objection?.() ?? ONLY_A_PREVIEW;
  const stopped = await node.pay({ currency, to: node.did, amount: 0n, objection: stop });
  return stopped.ok || stopped === ONLY_A_PREVIEW ? undefined : stopped;
};

/** The ledger judges only signed entries, so it may still refuse a payment that passes here. */
export const previewOf = (node: Node, currency: Currency, { to, amount }: Payment) => {
  const topic = ledgerTopic(currency.name);
  const warning = keyWarningOf(node, topic);
  if (isStoppedByFork(node, topic)) return refused('sequence_conflict', warning.keyWarning!);
  const replaced = refusalIfReplaced(node);
  if (replaced) return replaced;
  const { balance, limit } = node.credit(topic, node.did);
  if (amount > balance + limit) return refused('over_limit', overLimit(node, currency, amount));
  return ok({
    to: nameOf(to, node.network.genesis),
    did: to,
    amount: formatAmount(amount, currency.decimals),
    ...unitOf(currency),
    ...warning,
  });
};
