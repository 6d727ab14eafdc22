/** Wrong clocks: the owner is told, a payment has the right date, and people read entries in the order of their causes. */
import { describe, expect, it } from 'vitest';
import type { Host } from '#contracts/host.ts';
import type { ClockView } from '#contracts/surroundings.ts';
import { runMethod } from '#reference/operations/methods.ts';
import {
  TOPIC,
  type Cluster,
  type ClusterOptions,
  type NodePlace,
} from '#reference/sim/cluster.ts';
import { answerOf, nodeOf, run, startCluster } from '#test/support/clusters.ts';

const MINUTE_MS = 60_000;
const YEAR_MS = 365 * 1_440 * MINUTE_MS;

/** A cluster whose first clock is wrong, and what each node tells of clocks. */
const withClock = async (nodes: number, offsetMs: number, options?: Partial<ClusterOptions>) => {
  const cluster = await startCluster(`clocks ${nodes} ${offsetMs}`, nodes, options);
  const told = cluster.places.map((place) => {
    const views: ClockView[] = [];
    nodeOf(place).watch((event) => void (event.event === 'clock' && views.push(event.clock)));
    return views;
  });
  cluster.setClock(0, offsetMs);
  await run(cluster, 12_000);
  return { cluster, told };
};

/** Pays, and gives how far the date of the entry is ahead of the right time, in minutes. */
const pay = async (cluster: Cluster, from: NodePlace, to: NodePlace): Promise<number> => {
  const node = nodeOf(from);
  const paid = await answerOf(cluster, node.pay({ currency: 'hours', to: to.did, amount: 1n }));
  if (!paid.ok) throw new Error(paid.reason);
  const row = node.history(TOPIC, from.did).find(({ record }) => record.id === paid.value);
  await run(cluster, 1_000);
  return Math.round((row!.record.timestamp - cluster.scheduler.now()) / MINUTE_MS) + 0;
};

describe('a clock that is a year ahead', () => {
  it('is told to its owner, and dates no payment', async () => {
    const { cluster, told } = await withClock(4, YEAR_MS);
    const [ann, ben] = cluster.places as [NodePlace, NodePlace];
    const last = told.map((views) => views.at(-1)?.aheadMs);
    expect(Math.round(last[0]! / MINUTE_MS)).toBe(YEAR_MS / MINUTE_MS);
    expect(last.slice(1)).toEqual([undefined, undefined, undefined]);
    expect(await pay(cluster, ann, ben)).toBe(0);
    const payments = [{ to: ben.did, amount: '0.01' }];
    const list = await runMethod(nodeOf(ann), 'ledger.pay.check', { payments });
    expect(list).toMatchObject({ value: { payments: [{ paid: expect.any(String) }] } });
    cluster.setClock(0, 0);
    await run(cluster, 12_000);
    expect(told[0]!.at(-1)).toEqual({ aheadMs: undefined, peers: [], isSure: false });
  });

  it('dates no payment either if there is one peer: a date that is too early harms nothing', async () => {
    const { cluster, told } = await withClock(2, YEAR_MS);
    const [ann, ben] = cluster.places as [NodePlace, NodePlace];
    expect(told.map((views) => views.at(-1)?.peers)).toEqual([[ben.did], [ann.did]]);
    expect(await pay(cluster, ann, ben)).toBe(0);
    expect(await pay(cluster, ben, ann)).toBe(0);
  });

  it('has dated an entry before anybody was there: the next ones are read in their order, and marked', async () => {
    const cluster = await startCluster('a date in a chain', 3);
    const [ann, ben, cem] = cluster.places as [NodePlace, NodePlace, NodePlace];
    cluster.setClock(0, YEAR_MS);
    expect(await pay(cluster, ann, ben)).toBe(YEAR_MS / MINUTE_MS);
    cluster.setClock(0, 0);
    for (const [from, to] of [
      [ben, ann],
      [cem, ann],
      [ann, cem],
      [ben, cem],
    ] as const) {
      await pay(cluster, from, to);
    }
    const { ids, estimates } = nodeOf(cem).chronicle(TOPIC);
    const { knowledge } = nodeOf(cem);
    const authors = ids.map((id) =>
      cluster.places.findIndex(({ did }) => knowledge(TOPIC).run(did, 1, 9).includes(id)),
    );
    expect(authors).toEqual([0, 1, 2, 0, 1]);
    expect([...estimates.keys()].sort()).toEqual([ids[0]!, ids[3]!].sort());
    expect(nodeOf(ann).chronicle(TOPIC).ids).toEqual(ids);
  });
});

describe('a clock that is a year behind', () => {
  it('dates no payment if two peers have another time', async () => {
    const { cluster } = await withClock(3, -YEAR_MS);
    const [ann, ben] = cluster.places as [NodePlace, NodePlace];
    expect(await pay(cluster, ann, ben)).toBe(0);
  });

  it('dates no payment either if it shows a time before the kit was made, with one peer too', async () => {
    const hostOf = (_: number, host: Host): Host =>
      Object.assign(Object.create(host) as Host, { nowMsMin: host.now() });
    const { cluster, told } = await withClock(2, -YEAR_MS, { hostOf });
    const [ann, ben] = cluster.places as [NodePlace, NodePlace];
    expect(told.map((views) => views.at(-1)?.isSure)).toEqual([true, undefined]);
    expect(await pay(cluster, ann, ben)).toBe(0);
    expect(await pay(cluster, ben, ann)).toBe(0);
  });

  it('does not date a payment of its only peer before the entries that it cites', async () => {
    const cluster = await startCluster('a peer that is behind', 2);
    const [ann, ben] = cluster.places as [NodePlace, NodePlace];
    expect(await pay(cluster, ann, ben)).toBe(0);
    cluster.setClock(0, -YEAR_MS);
    await run(cluster, 12_000);
    expect(await pay(cluster, ben, ann)).toBe(0);
  });
});

it('an entry with a date in the future dates none of the only peer', async () => {
  const cluster = await startCluster('a peer that is ahead', 2);
  const [ann, ben] = cluster.places as [NodePlace, NodePlace];
  cluster.setClock(0, YEAR_MS);
  expect(await pay(cluster, ann, ben)).toBe(YEAR_MS / MINUTE_MS);
  await run(cluster, 12_000);
  expect(await pay(cluster, ben, ann)).toBe(0);
});

it('the answer to a payment says why its date is not the time of this computer', async () => {
  const cluster = await startCluster('causes of dates', 3);
  const [ann, ben, cem] = cluster.places as [NodePlace, NodePlace, NodePlace];
  const pay = async (from: NodePlace, to: NodePlace) => {
    const answer = runMethod(nodeOf(from), 'ledger.pay', { to: to.did, amount: '1' });
    const paid = (await answerOf(cluster, answer)) as { value: { dated: string | null } };
    return paid.value.dated;
  };
  expect(await pay(ann, ben)).toBeNull();
  cluster.setClock(0, YEAR_MS);
  expect(await pay(ann, ben)).toBeNull();
  cluster.setClock(0, 0);
  cluster.setClock(1, YEAR_MS);
  await run(cluster, 30_000);
  expect(await pay(ann, ben)).toBe(
    'dated 2027-01-01 00:00Z: your last entry has this date, and none may be earlier',
  );
  expect(await pay(ben, cem)).toBe(
    'dated 2026-01-01 00:00Z, the time of 2 peers: set the clock of this computer',
  );
});

it('clocks that differ by a few minutes are no news', async () => {
  const { told } = await withClock(3, 4 * MINUTE_MS);
  expect(told).toEqual([[], [], []]);
});
