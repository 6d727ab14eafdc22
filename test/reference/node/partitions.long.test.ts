/** The partitions of network-faults.system.test.ts, among 25 nodes. */
import { describe, expect, it } from 'vitest';
import {
  alone,
  halves,
  majoritiesRing,
  minorityThird,
  oneWay,
} from '#reference/sim/nemesis/shapes.ts';
import { allAgree, run, runUntil } from '#test/support/clusters.ts';
import { exportsOf, settled, sumOf } from '#test/support/lives.ts';

describe('F5: a partition of 25 nodes', () => {
  const order = Array.from({ length: 25 }, (_, index) => index);
  it.each([
    ['one', alone(order)],
    ['halves', halves(order, 12)],
    ['minority third', minorityThird(order)],
    ['majorities ring', majoritiesRing(order)],
    ['one way', oneWay(order, 13)],
  ])('(%s) stops nobody, and all agree within two digest rounds after it', async (shape, cuts) => {
    const cluster = await settled(`large ${shape}`, 25);
    const addressesOf = (indices: readonly number[]): string[] =>
      indices.map((index) => cluster.places[index]!.address);
    for (const { from, to } of cuts) cluster.network.block(addressesOf(from), addressesOf(to));
    await run(cluster, 5_000);
    for (const { index } of cluster.places) cluster.pay(index, (index + 1) % 25, 10n);
    await run(cluster, 7_000);
    expect(cluster.acknowledged.size).toBe(25);
    expect(cluster.places.map(sumOf)).toEqual(cluster.places.map(() => 0n));
    cluster.network.heal();
    expect(await runUntil(cluster, () => allAgree(cluster))).toBeLessThanOrEqual(24_000);
    expect(exportsOf(cluster.places)).toBe(1);
  });
});
