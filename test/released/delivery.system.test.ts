import { expect, it } from 'vitest';
import { CURRENCY, TOPIC } from '#reference/sim/cluster.ts';
import { answerOf, nodeOf } from '#test/support/clusters.ts';
import { startMixed } from '#test/support/mixed.ts';

it('a peer of the first release confirms payments and answers sync, and blames nobody', async () => {
  const { cluster, brokenLaws } = await startMixed('delivery', 2);
  const [node, peer] = [nodeOf(cluster.places[0]), nodeOf(cluster.places[1])];
  for (let time = 0; time < 5; time += 1) {
    await answerOf(cluster, node.pay({ currency: CURRENCY, to: peer.did, amount: 1n }));
    expect(await answerOf(cluster, node.waitForDelivery(1_500))).toBe(true);
    expect(peer.knowledge(TOPIC).count).toBe(time + 1);
    expect(await answerOf(cluster, node.sync(1_500))).toMatchObject({ isComplete: true });
  }
  expect(await brokenLaws()).toEqual([]);
});
