/** Links and dials among 200 simulated members, each of whom was given one address. */
import { expect, it } from 'vitest';
import { DIALS_PER_MINUTE_MAX, NEIGHBOURS } from '#contracts/peer-exchange.ts';
import { runUntil } from '#test/support/clusters.ts';
import { busiestMinute, star } from './star.ts';

const all = Array.from({ length: 200 }, (_, index) => index);
/** One node has room for 128 links, so a second member invites these. */
const later = all.slice(100);

it('200 members stay connected by a few links each, without their inviters and when most are off', async () => {
  const { cluster, start, wait, dials, linksOf, entryCounts } = await star('two hundred', 200, {
    down: later,
  });
  const spreads = (payer: number, count: number, limitMs: number) => {
    cluster.pay(payer, 0, 1n);
    return runUntil(cluster, () => entryCounts().join() === `${count}`, limitMs);
  };
  for (const index of later) await start(index, { given: cluster.places[1].address });
  await wait(10_000);
  for (const inviter of [0, 1]) cluster.crash(inviter);
  await wait(5_000);
  const links = all.slice(2).map((index) => linksOf(index).length);
  expect(Math.min(...links)).toBeGreaterThanOrEqual(NEIGHBOURS);
  expect(Math.max(...links)).toBeLessThanOrEqual(24);
  expect(dials.length).toBeLessThanOrEqual(8 * all.length);
  expect(await spreads(199, 1, 30_000)).toBeDefined();

  for (const index of all) if (index % 20 !== 7) cluster.crash(index);
  expect(await spreads(7, 2, 300_000)).toBeDefined();
  expect(busiestMinute(dials)).toBeLessThanOrEqual(DIALS_PER_MINUTE_MAX);
});
