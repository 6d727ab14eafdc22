/** Previews and signs a refund: a payment with which this node gives back what an entry paid to it. */
import * as z from 'zod';
import { currencyIn, ledgerTopic } from '#contracts/identifiers.ts';
import type { HistoryRow, Node } from '#contracts/node.ts';
import { accepted, refused, type Refused } from '#contracts/outcome.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { quoted } from '#reference/terminal/text.ts';
import { gist } from '../council/gist.ts';
import { replacedAlready } from '../council/replacements.ts';
import { keyWarningOf, refusalIfUnspendable } from '../credit/forks.ts';
import { explainRefusal } from '../credit/refusals.ts';
import { unmovedIds } from '../credit/unmoved.ts';
import { isCounting, rulingsIn } from '../payments/journal.ts';
import { awaitTurn, previewOf } from '../payments/preview.ts';
import { formatAmount } from '../shared/amounts.ts';
import { idPrefix, refundableOf } from '../shared/entries.ts';
import { dateOf } from '../shared/entry-date.ts';
import { memo, ok } from '../shared/method.ts';
import { linkedMembers, nameOf } from '../shared/people.ts';
import { short } from '../shared/phrases.ts';
import { unitOf, unitText } from '../shared/units.ts';

/**
 * Refuses an entry about which the stewards (the members who decide disputes) have ruled, because to give it back as
 * well moves the amount twice.
 */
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

/**
 * The entries of this node that refund an entry, in whole or in part. They are looked up so that nobody refunds twice
 * by mistake.
 */
const refundsOf = (node: Node, { id, topic }: SignedRecord): readonly HistoryRow[] =>
  node
    .searchHistory(topic, node.did, { refunding: new Set([id]) })
    .filter((row) => isCounting(row) && row.record.author === node.did);

export const giving = z.strictObject({
  entry: idPrefix,
  memo: memo.optional(),
  /** Whether to refund the entry even if the stewards have ruled on it, or its author could not spend the refund. */
  anyway: z.boolean().optional(),
});

/** Drafts the payment that gives back to an entry's author what the entry paid to this node. */
const readRefund = (node: Node, { record, change }: HistoryRow, asked: z.infer<typeof giving>) => {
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
  const before = refundsOf(node, record);
  const given = before.reduce((sum, each) => sum - each.change, 0n);
  if (given >= change) {
    const reason = `entry ${before[0]!.record.id} gave it back: see "npm run node history"`;
    return refused('refunded_already', reason);
  }
  const replaced = replacedAlready(node, record.author);
  if (replaced) {
    const advice = unmovedIds(node, currency).has(record.id)
      ? 'The debt for this payment has not moved to that key, so do not pay it back there'
      : 'Pay that one with "npm run node pay TO AMOUNT"';
    return refused(replaced.status, `${replaced.reason}. ${advice}`);
  }
  if (before.length > 0) {
    const [part, whole, rest] = [given, change, change - given].map((each) =>
      formatAmount(each, decimals),
    );
    const to = quoted(nameOf(record.author, node.network.genesis));
    return refused(
      'refunded_in_part',
      `${part} of ${whole} ${unitText(unitOf(currency))} is given back. To give back the rest: npm run node pay ${to} ${rest} ${name} refunds ${short(record.id)}`,
    );
  }
  const refusal = asked.anyway
    ? undefined
    : (ruledAlready(node, record) ?? refusalIfUnspendable(node, record.topic));
  if (refusal) return refusal;
  const draft = {
    currency: name,
    to: record.author,
    amount: change,
    refunds: record.id,
    ...(asked.memo === undefined ? {} : { memo: asked.memo }),
  };
  return accepted({ currency, record, draft });
};

/** A refund counts even if the stewards decide a fork against the entry that it gives back. */
const forkWarningOf = (node: Node, { record, settled }: HistoryRow): { forkWarning?: string } => {
  const { author, topic, sequence } = record;
  const isAtRisk = node
    .conflicts(topic)
    .some(
      ({ conflict, decided, records }) =>
        conflict.author === author && !decided && records[0]!.sequence <= sequence,
    );
  if (settled || !isAtRisk) return {};
  const payer = nameOf(author, node.network.genesis);
  return {
    forkWarning: `${payer} signed two entries with the same number. If the stewards decide against this payment, you lose it and your refund too. Wait until it is final`,
  };
};

/** Reads a refund when the node may sign, because a peer may first bring a refund that another directory has signed. */
const readInTurn = async (node: Node, entry: HistoryRow, asked: z.infer<typeof giving>) =>
  (await awaitTurn(node, currencyIn(entry.record.topic))) ?? readRefund(node, entry, asked);

export const previewRefund = async (node: Node, asked: z.infer<typeof giving>) => {
  const found = refundableOf(node, asked.entry);
  if (!found.ok) return found;
  const entry = found.value;
  const read = await readInTurn(node, entry, asked);
  if (!read.ok) return read;
  const preview = previewOf(node, read.value.currency, read.value.draft);
  return preview.ok ? ok({ ...preview.value, ...forkWarningOf(node, entry) }) : preview;
};

export const refund = async (node: Node, asked: z.infer<typeof giving>) => {
  const found = refundableOf(node, asked.entry);
  if (!found.ok) return found;
  const read = await readInTurn(node, found.value, asked);
  // Programs expect one status, `refunded_already`, after a partial refund and after a whole one.
  if (!read.ok)
    return read.status === 'refunded_in_part' ? refused('refunded_already', read.reason) : read;
  const { currency, record, draft } = read.value;
  const paid = await node.pay(draft);
  if (!paid.ok) return explainRefusal(node, currency, draft.amount, paid);
  return ok({
    id: paid.value,
    refunds: record.id,
    to: nameOf(record.author, node.network.genesis),
    amount: formatAmount(draft.amount, currency.decimals),
    ...unitOf(currency),
    peers: linkedMembers(node).length,
    isRunning: node.address !== undefined,
    ...dateOf(node, paid.value),
    ...keyWarningOf(node, record.topic),
  });
};
