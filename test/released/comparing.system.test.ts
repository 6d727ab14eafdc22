import { expect, it } from 'vitest';
import { runMethod } from '#reference/operations/methods.ts';
import { CURRENCY } from '#reference/sim/cluster.ts';
import { answerOf, nodeOf, run } from '#test/support/clusters.ts';
import { startMixed } from '#test/support/mixed.ts';

it('compare shows the vector of a peer of the first release, which blames nobody for it', async () => {
  const { cluster, brokenLaws } = await startMixed('compare', 2, { names: ['ann', 'ben'] });
  const [node, peer] = [nodeOf(cluster.places[0]), nodeOf(cluster.places[1])];
  await run(cluster, 1_000);
  for (let count = 1; count <= 8; count += 1) {
    const paid = await answerOf(
      cluster,
      node.pay({ currency: CURRENCY, to: peer.did, amount: 1n }),
    );
    const answer = await answerOf(
      cluster,
      runMethod(node, 'network.compare', { entry: paid.value }),
    );
    expect(answer.value).toMatchObject({
      topics: [{ vectors: [{ name: 'ann' }, { name: 'ben', clock: [{ name: 'ann', count }] }] }],
      entry: { holders: ['ann', 'ben'] },
      findings: [],
    });
  }
  expect(await brokenLaws()).toEqual([]);
});
