/** Reports the payments of this node's key that do not count, because a fork excludes them. */
import { ledgerTopic } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { refused, type Refused } from '#contracts/outcome.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { someOf } from '#reference/terminal/printable.ts';
import { capital } from '#reference/terminal/words.ts';
import { paidBy, paymentPhrases } from '../payments/in-words.ts';
import { isCounting } from '../payments/journal.ts';
import { brief } from '../shared/phrases.ts';
import { forkedKeys, keyWarningOf, type ForkedKey } from './forks.ts';
import { idsFrom } from './settled.ts';

const excludedBy = (node: Node, { topic, did, forks }: ForkedKey): readonly SignedRecord[] =>
  idsFrom(node, topic, did, forks[0]!.records[0]!.sequence)
    .map((id) => node.judged(id))
    .flatMap((row) => (!isCounting(row) && paidBy(row.record).length > 0 ? row.record : []));

/** A refusal that names these payments and says what to do, if there are any. */
export const refusalIfExcluded = (node: Node): Refused<'key_forked'> | undefined => {
  const own = forkedKeys(node).filter(({ did }) => did === node.did);
  const records = own.flatMap((key) => excludedBy(node, key));
  if (records.length === 0) return undefined;
  const phrases = node.network.genesis.currencies.flatMap((currency) =>
    paymentPhrases(
      node,
      currency,
      records.filter(({ topic }) => topic === ledgerTopic(currency.name)),
    ),
  );
  const what = records.length === 1 ? 'a payment of yours does' : 'payments of yours do';
  const entries = `${records.length === 1 ? 'entry' : 'entries'} ${someOf(records.map(({ id }) => brief(id)))}`;
  const advice = capital(keyWarningOf(node, records[0]!.topic).keyWarning!);
  return refused(
    'key_forked',
    `the exchange is complete, but ${what} not count: ${phrases.join(', ')}; ${entries}. ${advice}`,
  );
};
