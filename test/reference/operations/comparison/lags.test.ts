/** `status` reports a difference that lasts, and no other. */
import { expect, it } from 'vitest';
import { lagLines } from '#reference/commands/node/comparison/lags.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { lagViews } from '#reference/operations/comparison/lags.ts';
import { attentionOf } from '#reference/operations/overview/attention.ts';
import { TOPIC } from '#reference/sim/cluster.ts';
import { altering, ANN, BEN, CLEO, street, withoutRecords } from './street.ts';

it('reports a peer that stays behind on both sides, until it has caught up', async () => {
  let isDeaf = true;
  const deaf = altering((message) => (isDeaf ? withoutRecords(message) : message));
  const layersOf = (index) => (index === CLEO ? deaf : referenceLayers);
  const { at, must, pay, wait } = await street('behind', { layersOf });
  await wait(200_000);
  await pay(ANN, BEN);
  await wait(25_000);
  expect([ANN, CLEO].flatMap((index) => at(index).lags())).toEqual([]);
  await wait(90_000);

  const lags = lagViews(at(ANN));
  expect(lags).toMatchObject([{ peer: 'cleo', topic: TOPIC, behind: 'peer' }]);
  expect(lagLines(lags).join('\n')).toMatch(
    /^behind: cleo still lacked records \d+ s after this node had them\n.*node compare$/,
  );
  expect(lagLines(lagViews(at(CLEO)))[0]).toMatch(
    /this node has lacked records that ann and ben claim to hold$/,
  );
  const keys = { forkVotes: [], forks: [], unmoved: [], otherVotes: [] };
  const calm = { council: at(ANN).council.view(), forked: [], keys, lost: [], warnings: [] };
  expect(attentionOf(at(ANN), calm)).toEqual([
    { text: expect.stringMatching(/other records than cleo/), command: 'npm run node compare' },
  ]);

  isDeaf = false;
  await must(CLEO, 'network.compare');
  await must(ANN, 'network.compare');
  expect([ANN, CLEO].flatMap((index) => at(index).lags())).toEqual([]);
});

it('reports nothing for rare or frequent payments, lost frames, or a peer that comes back', async () => {
  const { cluster, pay, wait } = await street('healthy', { conditions: { dropRate: 0.02 } });
  const seen = [];
  const watch = async (seconds) => {
    for (let second = 0; second < seconds; second += 1) {
      await wait(1_000);
      seen.push(...cluster.places.flatMap(({ node }) => node?.lags() ?? []));
    }
  };
  for (const seconds of [200, 100, ...Array.from({ length: 30 }, () => 2)]) {
    await pay(ANN, BEN);
    await watch(seconds);
  }
  cluster.crash(CLEO);
  await pay(BEN, ANN);
  await watch(100);
  await cluster.start(CLEO);
  await watch(100);
  expect(seen).toEqual([]);
});
