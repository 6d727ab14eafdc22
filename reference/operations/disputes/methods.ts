/** Disputes in a node: say that an entry is wrong, give back, stop an account. */
import * as z from 'zod';
import type { Currency } from '#contracts/genesis.ts';
import { HASH_PATTERN, ledgerTopic, type RecordId, type Topic } from '#contracts/identifiers.ts';
import type { Chronicle, DisputeView, HistoryRow, Node } from '#contracts/node.ts';
import { isObjection, meaningOf } from '#contracts/objections.ts';
import { accepted, refused, type Refused } from '#contracts/outcome.ts';
import type { DisputeBody, EntryBody, SignedRecord } from '#contracts/records.ts';
import { quoted } from '#reference/terminal/text.ts';
import { formatAmount } from '../amounts.ts';
import { nameOf } from '../people.ts';
import { dateOf } from '../entry-date.ts';
import { entryOf, idPrefix, refundableOf } from '../entries.ts';
import { change, currencyOf, currency, memo, method, none, ok } from '../method.ts';
import { gist } from '../council/decisions.ts';
import { replacedAlready } from '../council/replacements.ts';
import { keyWarningOf } from '../credit/forks.ts';
import { explainFork, explainRefusal } from '../credit/refusals.ts';
import { rulingsIn } from '../payments/journal.ts';
import { previewOf } from '../payments/preview.ts';
import { short } from '../phrases.ts';
import { notFollowed, unitOf, unitText } from '../units.ts';
import { effectOf, stateOf } from './state.ts';

/** Refuses an entry about which the stewards have ruled, because to give it back as well moves the amount twice. */
const ruledAlready = (
  node: Node,
  { id, topic }: SignedRecord,
): Refused<'ruled_already'> | undefined => {
  const disputes = new Set(
    node
      .disputes(topic)
      .filter(({ dispute }) => dispute.entry === id && dispute.state === 'ruled')
      .map(({ dispute }) => dispute.id),
  );
  const found = rulingsIn(node, topic).find(({ ruling }) => disputes.has(ruling.dispute));
  return (
    found &&
    refused(
      'ruled_already',
      `the stewards have decided about this entry (${gist(node, found.ruling)}). To give it back as well, add the word "anyway"`,
    )
  );
};

const objection = z.strictObject({
  entry: idPrefix,
  reason: memo.min(1, 'expected what is wrong with it'),
});

const file = async (node: Node, asked: z.infer<typeof objection>) => {
  const found = entryOf(node, asked.entry);
  if (!found.ok && !HASH_PATTERN.test(asked.entry)) return found;
  // Of an entry that names others alone the ledger itself says that it is none of ours.
  const first = currencyOf(node, undefined);
  if (!first.ok) return first;
  const about: readonly [Topic, RecordId] = found.ok
    ? [found.value.record.topic, found.value.record.id]
    : [first.value.topic, asked.entry as RecordId];
  const filed = await node.dispute(...about, asked.reason);
  return filed.ok
    ? ok({ id: filed.value, entry: about[1], peers: node.peers().length })
    : explainFork(node, about[0], filed);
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
    /** The smallest amount where the entry took nothing: the ledger needs that. `owed` is what is really due. */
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
    /** False for one that only carries a decision of the stewards: people need not see it. */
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
  /** In all currencies. Programs that name none expect those of the first one. */
  everywhere: z.boolean().optional(),
});

const list = (node: Node, asked: z.infer<typeof where>) => {
  const found = currencyOf(node, asked.currency);
  if (!found.ok) return found;
  const currencies = asked.everywhere ? node.network.genesis.currencies : [found.value];
  return ok(currencies.flatMap((each) => disputesIn(node, each)));
};

/** The own entries that gave an entry back, in whole or in part: nobody gives twice by a slip of the hand. */
const refundsOf = (node: Node, { id, topic }: SignedRecord): readonly HistoryRow[] =>
  node.history(topic, node.did).filter(({ record, verdict, standing }) => {
    const counts = verdict.status === 'accepted' && standing === 'stands';
    const { refunds } = record.body as EntryBody;
    return counts && record.author === node.did && refunds === id;
  });

const giving = z.strictObject({
  entry: idPrefix,
  memo: memo.optional(),
  /** Also an entry about which the stewards have ruled. */
  anyway: z.boolean().optional(),
});

/** The payment that gives back what an entry gave this node, to whoever signed it. */
const readRefund = (node: Node, asked: z.infer<typeof giving>) => {
  const found = refundableOf(node, asked.entry);
  if (!found.ok) return found;
  const { record, change } = found.value;
  const currencies = node.network.genesis.currencies;
  const currency = currencies.find((each) => record.topic === ledgerTopic(each.name))!;
  const { name, decimals } = currency;
  if (record.author === node.did || change <= 0n) {
    const gave = formatAmount(change, decimals, true);
    return refused(
      'nothing_to_refund',
      `entry ${record.id} changed your balance by ${gave} ${unitText(unitOf(currency))}`,
    );
  }
  const replaced = replacedAlready(node, record.author);
  if (replaced) {
    return refused(
      replaced.status,
      `${replaced.reason}. Pay that one with "npm run node pay TO AMOUNT"`,
    );
  }
  const [before, ...others] = refundsOf(node, record);
  if (before) {
    const given = others.reduce((sum, each) => sum - each.change, -before.change);
    if (given >= change) {
      return refused('refunded_already', `entry ${before.record.id} gave it back: see "npm run node history"`); // prettier-ignore
    }
    const [part, whole, rest] = [given, change, change - given].map((each) => formatAmount(each, decimals)); // prettier-ignore
    const to = quoted(nameOf(record.author, node.network.genesis));
    return refused(
      'refunded_already',
      `${part} of ${whole} ${unitText(unitOf(currency))} is given back. To give back the rest: npm run node pay ${to} ${rest} ${name} refunds ${short(record.id)}`,
    );
  }
  const ruled = asked.anyway ? undefined : ruledAlready(node, record);
  if (ruled) return ruled;
  const draft = {
    currency: name,
    to: record.author,
    amount: change,
    refunds: record.id,
    ...(asked.memo === undefined ? {} : { memo: asked.memo }),
  };
  return accepted({ currency, record, draft });
};

const previewRefund = async (node: Node, asked: z.infer<typeof giving>) => {
  const read = readRefund(node, asked);
  return read.ok ? previewOf(node, read.value.currency, read.value.draft) : read;
};

const refund = async (node: Node, asked: z.infer<typeof giving>) => {
  const read = readRefund(node, asked);
  if (!read.ok) return read;
  const { currency, record, draft } = read.value;
  const paid = await node.pay(draft);
  if (!paid.ok) return explainRefusal(node, currency, draft.amount, paid);
  return ok({
    id: paid.value,
    refunds: record.id,
    to: nameOf(record.author, node.network.genesis),
    amount: formatAmount(draft.amount, currency.decimals),
    ...unitOf(currency),
    peers: node.peers().length,
    isRunning: node.address !== undefined,
    ...dateOf(node, paid.value),
    ...keyWarningOf(node, record.topic),
  });
};

const freeze = async (node: Node) => {
  await node.freeze();
  return ok({
    frozen: node.did,
    peers: node.peers().length,
    isRunning: node.address !== undefined,
    /** Currencies in which the account goes on, because this node does not follow them. */
    notIn: notFollowed(node),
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
