import { describe, expect, it } from 'vitest';
import type { RecordId } from '#contracts/identifiers.ts';
import { createNode } from '#reference/node/node.ts';
import { runMethod } from '#reference/operations/methods.ts';
import { createOverview } from '#reference/operations/overview/overview.ts';
import { CURRENCY, TOPIC, type ClusterOptions } from '#reference/sim/cluster.ts';
import { allAgree, answerOf, claimsOf, nodeOf, run, startCluster } from '#test/support/clusters.ts';

const TRACKING: Partial<ClusterOptions> = {
  programOf: () => (options) => createNode({ ...options, tracksDelivery: true }),
};

/** Two linked nodes. */
const startPair = async (options = TRACKING) => {
  const cluster = await startCluster('delivery', 2, options);
  await run(cluster, 1_000);
  const node = (index = 0) => nodeOf(cluster.places[index]);
  const pay = async (index = 0, amount = 1n): Promise<RecordId> => {
    const to = cluster.places[1 - index]!.did;
    const paid = await answerOf(cluster, node(index).pay({ currency: CURRENCY, to, amount }));
    if (!paid.ok) throw new Error(paid.reason);
    return paid.value;
  };
  const cut = async (): Promise<void> => {
    node(1).cut([cluster.places[0]!.did]);
    await run(cluster, 500);
  };
  return { cluster, node, pay, cut, unconfirmed: () => [...node().unconfirmed(TOPIC)] };
};

describe('an own payment', () => {
  it('is confirmed by an answer and not by sending, also after a restart', async () => {
    const { cluster, node, pay, unconfirmed } = await startPair();
    await pay();
    await run(cluster, 600);
    cluster.pause(1);
    const second = await pay();
    expect(await answerOf(cluster, node().waitForDelivery(1_000))).toBe(false);
    cluster.crash(0);
    await cluster.start(0);
    expect(unconfirmed()).toEqual([second]);
    const { payments } = createOverview(node()).of({});
    expect(payments.items.map(({ isUnconfirmed }) => isUnconfirmed)).toEqual([true, undefined]);
  });

  it('is confirmed by a digest alone', async () => {
    const { cluster, pay, unconfirmed } = await startPair({});
    expect([await pay()]).toEqual(unconfirmed());
    await run(cluster, 15_000);
    expect(unconfirmed()).toEqual([]);
  });

  it('is confirmed by an imported record that has it in its past', async () => {
    const { cluster, node, pay, cut, unconfirmed } = await startPair();
    await cut();
    await pay();
    await pay();
    await answerOf(cluster, node(1).imported(TOPIC, claimsOf(cluster.places[0]!)));
    await pay(1);
    const later = await pay();
    expect(unconfirmed()).toHaveLength(3);
    await answerOf(cluster, node().imported(TOPIC, claimsOf(cluster.places[1]!)));
    expect(unconfirmed()).toEqual([later]);
  });

  it('is not confirmed by the checkpoint of a single steward', async () => {
    const { cluster, node, pay, cut, unconfirmed } = await startPair({ stewards: 1 });
    await cut();
    const id = await pay();
    await answerOf(cluster, runMethod(node(), 'council.propose', { kind: 'checkpoint' }));
    await run(cluster, 1_000);
    expect(node().judged(id).settled).toBe(true);
    expect(unconfirmed()).toEqual([id]);
  });

  it('is not confirmed by the count of another branch', async () => {
    const { cluster, node, pay, cut, unconfirmed } = await startPair();
    const { disk } = cluster.places[0]!;
    await pay();
    const backup = disk.copy();
    await pay();
    await run(cluster, 500);
    await cut();
    cluster.crash(0);
    disk.restore(backup);
    await cluster.start(0);
    await answerOf(cluster, node().claim());
    const branch = await pay(0, 2n);
    node(1).heal();
    for (let step = 0; step < 20_000 && !node(1).knowledge(TOPIC).has(branch); step += 1) {
      expect(unconfirmed()).toContain(branch);
      cluster.runFor(1);
    }
    expect(await answerOf(cluster, node().sync(3_000))).toMatchObject({ isComplete: true });
    expect(node().knowledge(TOPIC).forked()).toEqual([node().did]);
    expect(unconfirmed()).toEqual([]);
  });
});

describe('sync', () => {
  it('exchanges all topics in both directions before the next regular digest', async () => {
    const { cluster, node, pay, cut, unconfirmed } = await startPair();
    await cut();
    for (const index of [0, 1]) {
      await pay(index);
      await answerOf(cluster, node(index).attest(node(1 - index).did, 0.5, 1));
    }
    node(1).heal();
    expect(await answerOf(cluster, node().sync(4_000))).toMatchObject({ isComplete: true });
    expect([allAgree(cluster), unconfirmed()]).toEqual([true, []]);
  });

  it('does not believe the old digest of a silent peer', async () => {
    const { cluster, node } = await startPair();
    cluster.pause(1);
    expect(await answerOf(cluster, node().sync(1_000))).toMatchObject({
      isComplete: false,
      answered: [],
    });
  });

  it('can be repeated without blame', async () => {
    const { cluster, node, pay } = await startPair();
    for (let time = 0; time < 8; time += 1) {
      await pay(time % 2);
      expect(await answerOf(cluster, node().sync(1_500))).toMatchObject({ isComplete: true });
    }
    expect([0, 1].map((index) => node(index).trust(node(1 - index).did).conduct.value)).toEqual([
      1, 1,
    ]);
  });
});
