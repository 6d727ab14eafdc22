/** What the two seconds of the wait for peers achieve, and the rule that follows them. The nodes are simulated. */
import { expect, it } from 'vitest';
import { asJson } from '#contracts/records.ts';
import { refusalIfBehind } from '#reference/daemon/catch-up.ts';
import { TOPIC } from '#reference/sim/cluster.ts';
import { answerOf, nodeOf, run } from '#test/support/clusters.ts';
import { foundLane } from '../node/access/lane.ts';
import { village } from '../operations/keys-village.ts';

it('lets an old directory sign again within a second of its start', async () => {
  const { cluster, ann, ben, emil, must, agree, sign } = await village();
  const { id } = await must(emil, 'ledger.pay', { to: 'ben', amount: '1' });
  await agree();
  const elsewhere = sign(ann.judged(id).record, ben, 2);
  // With a second peer, its first digests could arrive after the record.
  for (const index of [1, 2, 3, 4, 5]) cluster.crash(index);
  await answerOf(cluster, ann.imported(TOPIC, [asJson(elsewhere)]));
  await run(cluster, 5_000);
  await cluster.start(4);
  await run(cluster, 1_000);
  const again = nodeOf(cluster.places[4]);
  expect(again.knowledge(TOPIC).has(elsewhere.id)).toBe(true);
  expect(again.home().objection).toBeUndefined();
});

it('refuses only while a peer announces records of this key that have not arrived', async () => {
  const names = ['ann', 'ben', 'cleo'];
  const { at, start, link, pay, askForEverything } = foundLane('behind', { nodes: 3, names });
  await start(0, 1);
  await link(0, 1);
  await pay(0, 1);
  await pay(1, 0);
  expect(refusalIfBehind(at(0))).toBeUndefined();
  // Its digest counts 99 records of each key, and it sends none.
  await askForEverything(2, 0, [TOPIC]);
  expect(refusalIfBehind(at(0))).toMatchObject({
    status: 'sync_incomplete',
    reason: expect.stringMatching(/^nothing is signed, because cleo holds later records/),
  });
});
