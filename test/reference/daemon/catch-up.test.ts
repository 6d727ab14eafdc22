/** The rule that stops a payment after the wait for peers. The nodes are simulated. */
import { expect, it } from 'vitest';
import { refusalIfBehind } from '#reference/daemon/catch-up.ts';
import { TOPIC } from '#reference/sim/cluster.ts';
import { foundLane } from '../node/access/lane.ts';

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
