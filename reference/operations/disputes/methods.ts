/**
 * The node's methods for disputes: file one about a wrong entry, list them, refund an entry, and freeze the account.
 */
import * as z from 'zod';
import type { Currency } from '#contracts/genesis.ts';
import { HASH_PATTERN, ledgerTopic, type RecordId, type Topic } from '#contracts/identifiers.ts';
import type { Chronicle, DisputeView, Node } from '#contracts/node.ts';
import { isObjection, meaningOf } from '#contracts/objections.ts';
import type { DisputeBody } from '#contracts/records.ts';
import { explainKey } from '../credit/refusals.ts';
import { formatAmount } from '../shared/amounts.ts';
import { entryOf, idPrefix } from '../shared/entries.ts';
import { change, currencyOf, currency, memo, method, none, ok } from '../shared/method.ts';
import { linkedMembers, nameOf } from '../shared/people.ts';
import { notFollowed, unitOf } from '../shared/units.ts';
import { giving, previewRefund, refund } from './refund.ts';
import { effectOf, stateOf } from './state.ts';

const objection = z.strictObject({
  entry: idPrefix,
  reason: memo.min(1, 'expected what is wrong with it'),
});

const file = async (node: Node, asked: z.infer<typeof objection>) => {
  const found = entryOf(node, asked.entry);
  if (!found.ok && !HASH_PATTERN.test(asked.entry)) return found;
  // A full id that was not found is passed to the first ledger, which itself refuses an entry that does not involve
  // this account.
  const first = currencyOf(node, undefined);
  if (!first.ok) return first;
  const about: readonly [Topic, RecordId] = found.ok
    ? [found.value.record.topic, found.value.record.id]
    : [first.value.topic, asked.entry as RecordId];
  const filed = await node.dispute(...about, asked.reason);
  return filed.ok
    ? ok({ id: filed.value, entry: about[1], peers: linkedMembers(node).length })
    : explainKey(node, about[0], filed);
};

const disputeView = (
  node: Node,
  currency: Currency,
  { dispute, record }: DisputeView,
  estimates: Chronicle['estimates'],
) => {
  const { moved, givenBack } = effectOf(node, dispute);
  const amount = (units: bigint): string => formatAmount(units, currency.decimals);
  return {
    id: dispute.id,
    entry: dispute.entry,
    filer: nameOf(dispute.filer, node.network.genesis),
    /** Whether this node has filed it. */
    isOwn: dispute.filer === node.did,
    state: stateOf(node, dispute),
    /** If the entry took nothing, this is one minor unit, because the ledger needs that. `owed` is the real amount. */
    due: amount(dispute.due),
    owed: amount(moved < 0n || dispute.due !== 1n ? dispute.due : 0n),
    returned: amount(dispute.returned),
    gave: amount(moved > 0n ? moved : 0n),
    givenBack: amount(givenBack),
    ...unitOf(currency),
    refunds: dispute.refunds,
    timestamp: record.timestamp,
    estimate: estimates.get(record.id) ?? null,
    reason: meaningOf(record.body as DisputeBody).reason,
    /** It is false for a dispute that only carries a decision of the stewards, which people need not see. */
    isObjection: isObjection(record.body as DisputeBody),
  };
};

const disputesIn = (node: Node, currency: Currency) => {
  const topic = ledgerTopic(currency.name);
  const disputes = new Map(node.disputes(topic).map((each) => [each.dispute.id, each]));
  const { ids, estimates } = node.chronicle(topic);
  return ids
    .flatMap((id) => disputes.get(id) ?? [])
    .map((each) => disputeView(node, currency, each, estimates));
};

const where = z.strictObject({
  currency,
  /**
   * Lists the disputes of all currencies. It is not the default, because programs that name no currency expect those of
   * the first.
   */
  everywhere: z.boolean().optional(),
});

const list = (node: Node, asked: z.infer<typeof where>) => {
  const found = currencyOf(node, asked.currency);
  if (!found.ok) return found;
  const currencies = asked.everywhere ? node.network.genesis.currencies : [found.value];
  return ok(currencies.flatMap((each) => disputesIn(node, each)));
};

const freeze = async (node: Node) => {
  await node.freeze();
  return ok({
    frozen: node.did,
    peers: linkedMembers(node).length,
    isRunning: node.address !== undefined,
    /** Currencies in which the account goes on, because this node does not follow them. */
    notIn: notFollowed(node),
    isReplaced: node.council.successorOf(node.did) !== undefined,
  });
};

export const disputeMethods = {
  'ledger.freeze': change('stops the account of this node, if its key was stolen', none, freeze),
  'ledger.dispute': change(
    'files a dispute about an entry that names this account',
    objection,
    file,
  ),
  'ledger.disputes': method('lists the disputes and their refunds', where, list),
  'ledger.refund': change('pays back the amount that an entry gave this account', giving, refund),
  'ledger.refund.preview': method('checks a refund, and pays nothing', giving, previewRefund),
};
