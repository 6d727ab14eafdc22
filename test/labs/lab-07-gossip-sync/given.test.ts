/** What `#given` offers to a learner's own tests is what a real node accepts. */
import { expect, it } from 'vitest';
import { asJson, seededRandom, signedEntry, signerOf, TEST_TOPIC } from '#given';
import { testNode } from '#given/lab-07-gossip-sync';
import { create } from '#reference/layers/gossip/gossip.ts';

it('signs entries that the reference verifies and stores, except those of the outlaw', async () => {
  const first = signedEntry('ann');
  const other = signedEntry('cleo', { memo: 'gr\u00FC\u00DF "you"' });
  const second = signedEntry('ann', { previous: first, parents: [other] });
  const { gossip, perform } = await testNode(create, 'ben');
  perform(gossip.import(0, [first, other, second, signedEntry('outlaw')].map(asJson)));
  expect(gossip.knowledge.count).toBe(3);
  const request = { type: 'request', topic: TEST_TOPIC, ids: [second.id] } as const;
  expect(gossip.receive(0, signerOf('ann').did, request)).toMatchObject([
    { message: { records: [second], missing: [] } },
  ]);
});

it('draws the same numbers from the same seed, spread over [0, 1)', () => {
  const draw = (seed: string) => Array.from({ length: 200 }, seededRandom(seed));
  expect(draw('one')).toEqual(draw('one'));
  expect(draw('one')).not.toEqual(draw('other'));
  expect(new Set(draw('one').map((number) => Math.floor(number * 4)))).toEqual(
    new Set([0, 1, 2, 3]),
  );
});
