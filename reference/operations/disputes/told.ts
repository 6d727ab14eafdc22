/**
 * Reports a dispute that somebody else files about an entry of this node's account, so that its owner reads it at once.
 */
import { ledgerTopic } from '#contracts/identifiers.ts';
import type { Node, NodeEvent } from '#contracts/node.ts';
import { meaningOf, NO_OBJECTION } from '#contracts/objections.ts';
import type { DisputeBody } from '#contracts/records.ts';
import { asWritten } from '#reference/terminal/commands-here.ts';
import { formatAmount } from '../shared/amounts.ts';
import { brief } from '../shared/phrases.ts';
import { unitOf, unitText } from '../shared/units.ts';

/** The facts about such a dispute. Returns undefined for every other record. */
export const disputeTold = (
  node: Node,
  { record, verdict }: Extract<NodeEvent, { readonly event: 'delivered' }>,
) => {
  const isOther = record.author !== node.did && verdict.status === 'accepted';
  if (record.kind !== 'icn/dispute/1' || !isOther) return undefined;
  const { entry, reason } = meaningOf(record.body as DisputeBody);
  const { currencies } = node.network.genesis;
  const currency = currencies.find(({ name }) => ledgerTopic(name) === record.topic);
  const row = node.history(record.topic, node.did).find((each) => each.record.id === entry);
  if (!currency || !row || reason === NO_OBJECTION) return undefined;
  const { change } = row;
  return {
    entry,
    amount: formatAmount(change < 0n ? -change : change, currency.decimals),
    ...unitOf(currency),
    reason,
    /** Whether this node received something that it can give back. */
    isRefundable: change > 0n && row.record.author !== node.did,
  };
};

type Told = NonNullable<ReturnType<typeof disputeTold>>;

export const disputeLine = (filer: string, { entry, amount, reason, ...told }: Told): string => {
  const way = `; to give it back: npm run node refund ${brief(entry)}`;
  return `${filer} disputes ${brief(entry)} (${amount} ${unitText(told)}): ${asWritten(reason)}${told.isRefundable ? way : ''}`;
};
