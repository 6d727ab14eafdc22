/** The journal of a currency that the stewards added: its lines come to the balances, also after a ruling. */
import { expect, test } from 'vitest';
import { noticeOf } from '#reference/layers/council/notices.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { runMethod } from '#reference/operations/methods.ts';
import { TOPIC, type NodePlace } from '#reference/sim/cluster.ts';
import { answerOf, nodeOf, run, runUntil, startCluster } from '#test/support/clusters.ts';
import { addEur, decide, EUR, payEur, ruleInEur } from '#test/support/currencies.ts';

test('a ruling in an added currency is in its journal, and in no other', async () => {
  const cluster = await startCluster('journal in eur', 4, { stewards: 1 });
  const [anna, ben, cleo, dan] = cluster.places as [NodePlace, NodePlace, NodePlace, NodePlace];
  await run(cluster, 1_000);
  await addEur(cluster);
  await answerOf(cluster, nodeOf(dan).follow('eur', false));
  const paid = await payEur(cluster, ben, cleo, 500n);
  if (!paid.ok) throw new Error(paid.reason);
  const filed = await answerOf(cluster, nodeOf(ben).dispute(EUR, paid.value, 'it was 3.00'));
  if (!filed.ok) throw new Error(filed.reason);
  await runUntil(cluster, () => nodeOf(anna).disputes(EUR).length === 1);
  const checkpoint = nodeOf(anna).decisions.checkpoint([], 'eur');
  if (!checkpoint.ok) throw new Error(checkpoint.reason);
  await decide(cluster, checkpoint.value);
  await ruleInEur(cluster, filed.value, { from: cleo.did, to: ben.did });
  // A later version may say other things of a currency.
  const later = { currency: 'eur', closed: true };
  await decide(cluster, noticeOf(referenceLayers.content(), TOPIC, anna.did, later));

  const journalOf = async (currency: string, at = anna, whose: object = { everybody: true }) => {
    const answer = await runMethod(nodeOf(at), 'ledger.journal', { ...whose, currency });
    if (!answer.ok) throw new Error(answer.reason);
    return answer.value;
  };
  const { entries, shown } = await journalOf('eur');
  expect(shown).toBe('€');
  expect(entries.map(({ kind, amount }) => [kind, amount])).toEqual([
    ['entry', '5.00'],
    ['ruling', '2.00'],
  ]);
  const last = new Map(
    entries.flatMap(({ lines }) => lines.map((each) => [each.did, each.balance])),
  );
  expect(last).toEqual(
    new Map([
      [ben.did, '-3.00'],
      [cleo.did, '+3.00'],
    ]),
  );
  expect((await journalOf('hours')).entries).toEqual([]);

  // Dan's node has all certificates and no entry: the checkpoint waits, and the ruling waits behind it.
  const others = [anna, ben, cleo].map(({ address }) => address);
  const heal = cluster.network.partition([dan.address], others);
  await answerOf(cluster, nodeOf(dan).follow('eur', true));
  expect((await journalOf('eur', dan, { account: ben.did })).entries).toEqual([]);
  heal();
  await runUntil(cluster, () => dan.balances(EUR).get(ben.did) === -300n);
  expect((await journalOf('eur', dan, { account: ben.did })).entries).toHaveLength(2);
});
