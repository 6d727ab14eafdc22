/** What a running node prints about payments. */
import { expect, it } from 'vitest';
import type { Node } from '#contracts/node.ts';
import { asJson } from '#contracts/records.ts';
import { newsOf } from '#reference/daemon/serving/news.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { CURRENCY, TOPIC } from '#reference/sim/cluster.ts';
import { answerOf, nodeOf, recordsOf, run, startCluster } from '#test/support/clusters.ts';

it('names every payee, and calls no entry a payment that does not count', async () => {
  const cluster = await startCluster('news', 3, { names: ['ann', 'ben', 'cleo'] });
  const [ann, ben, cleo] = cluster.places.map(nodeOf) as [Node, Node, Node];
  const lines: (string | undefined)[] = [];
  ann.watch((event) => {
    if (event.event === 'delivered') lines.push(newsOf(ann, event)?.replace(/[0-9a-f]{8}/, 'ID'));
  });
  await run(cluster, 3_000);
  await answerOf(cluster, ann.pay({ currency: CURRENCY, to: ben.did, amount: 50n }));
  const accounts = [
    { account: ann.did, debit: '300' },
    { account: cleo.did, debit: '100' },
    { account: ben.did, credit: '400' },
  ];
  await answerOf(cluster, ben.enter(CURRENCY, { accounts, memo: 'roof\n\u001B[2J' }));
  await run(cluster, 3_000);

  const records = referenceLayers.records({
    content: referenceLayers.content(),
    network: ann.network.id,
  });
  const {
    id,
    signature: _signature,
    ...draft
  } = recordsOf(cluster.places[0]!).find(({ author }) => author === ben.did)!;
  const { signer } = cluster.places[1]!;
  const unbalanced = records.sign(
    { ...draft, sequence: 2, previous: id, body: { accounts: accounts.slice(1) } },
    signer,
  );
  // In a fork, the entry with the larger id loses.
  const twin = Array.from({ length: 20 }, (_, memo) =>
    records.sign({ ...draft, body: { accounts, memo: `${memo}` } }, signer),
  ).find((each) => each.id > id)!;
  for (const record of [unbalanced, twin])
    await answerOf(cluster, ann.imported(TOPIC, [asJson(record)]));

  expect(lines).toEqual([
    'you paid ben 0.50 hours (entry ID)',
    'ben paid you 3.00 hours, cleo 1.00 hours (entry ID): "roof??[2J"',
    'entry ID by ben does not count: unbalanced',
    'entry ID by ben does not count: ben signed two entries with the same number',
  ]);
});
