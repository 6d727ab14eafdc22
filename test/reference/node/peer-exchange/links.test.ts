/** Peer exchange keeps members linked: without the inviter, after a move, a partition, a restart and a restore. */
import { describe, expect, it } from 'vitest';
import { ADDRESS_POLICY, ADDRESS_TOPIC } from '#contracts/peer-exchange.ts';
import { answerOf } from '#test/support/clusters.ts';
import { star } from './star.ts';

describe('when the inviter is gone', () => {
  it.each([
    ['payments arrive', [], [3]],
    ['they do not without peer exchange', [0, 1, 2, 3], [1]],
  ])('%s', async (seed, off, counts) => {
    const { cluster, wait, entryCounts } = await star(seed, 4, { off });
    cluster.crash(0);
    for (const payer of [1, 2, 3]) cluster.pay(payer, 0, 1n);
    await wait(10_000);
    expect(entryCounts()).toEqual(counts);
  });

  it('members find each other after all have restarted, and write no new note', async () => {
    const { cluster, start, wait, linksOf, notes } = await star('restart', 4);
    for (const index of [0, 1, 2, 3]) cluster.crash(index);
    for (const index of [1, 2, 3]) await start(index);
    await wait(30_000);
    expect(linksOf(1)).toEqual([2, 3]);
    expect(notes(1, 2)).toEqual(['10.0.0.3:7000']);
  });

  it('a member who has moved is found again, and its old address is dialled no more', async () => {
    const { cluster, start, wait, notes, dialsOf, linksOf } = await star('move', 4);
    for (const index of [0, 3]) cluster.crash(index);
    cluster.move(3, '10.9.9.9:7000');
    await start(3);
    await wait(10_000);
    expect(notes(1, 3)).toEqual(['10.0.0.4:7000', '10.9.9.9:7000']);

    const before = dialsOf(1, '10.0.0.4:7000').length;
    for (const index of [1, 3]) cluster.crash(index);
    await start(3, { isOn: false });
    await start(1);
    await wait(3_000);
    expect(linksOf(3)).toContain(1);
    expect(dialsOf(1, '10.0.0.4:7000')).toHaveLength(before);
  });

  it('two groups with enough links of their own meet again after a partition', async () => {
    const { cluster, wait, entryCounts } = await star('partition', 11);
    cluster.crash(0);
    const addresses = cluster.places.map(({ address }) => address);
    const heal = cluster.network.partition(addresses.slice(1, 6), addresses.slice(6));
    for (const payer of [1, 6, 7]) cluster.pay(payer, 0, 1n);
    await wait(150_000);
    expect(entryCounts()).toEqual([1, 2]);
    heal();
    await wait(90_000);
    expect(entryCounts()).toEqual([3]);
  });

  it('a node that only exchanges records uses the addresses, and publishes none', async () => {
    const { cluster, at, start, notes } = await star('sync', 3, { off: [2] });
    const exchange = async () => {
      cluster.crash(2);
      await start(2, { isOn: false });
      at(2).peerExchange.start();
      return answerOf(cluster, at(2).sync(15_000));
    };
    await exchange();
    cluster.crash(0);
    expect(await exchange()).toMatchObject({ isComplete: true, answered: [at(1).did] });
    expect(notes(1, 2)).toEqual([]);
  });
});

describe('the own note', () => {
  it('follows a change of address while the node runs', async () => {
    const { at, wait, notes } = await star('running', 2, { off: [1] });
    let addresses = ['10.0.0.2:7000', '10.8.0.2:7000'];
    at(1).peerExchange.start(async () => addresses);
    await wait(10_000);
    addresses = addresses.toReversed();
    await wait(10_000);
    addresses = ['169.254.0.2:7000', '10.7.0.2:7000'];
    await wait(10_000);
    expect(notes(0, 1)).toEqual(['10.0.0.2:7000 10.8.0.2:7000', '10.7.0.2:7000']);
  });

  it('overrules the later notes that a restored node had lost, without a fork', async () => {
    const { cluster, at, start, wait, notes } = await star('restore', 2);
    const backup = cluster.places[1].disk.copy();
    for (const address of ['10.1.0.2:7000', '10.2.0.2:7000']) {
      cluster.crash(1);
      if (address === '10.2.0.2:7000') cluster.places[1].disk.restore(backup);
      cluster.move(1, address);
      await start(1);
      await wait(10_000);
    }
    expect(notes(0, 1)).toEqual(['10.0.0.2:7000', '10.1.0.2:7000', '10.2.0.2:7000']);
    expect(at(0).counters().has('fork_detected')).toBe(false);
  });

  it('is not written again and again against a copy of the key', async () => {
    const { wait, forge, notes } = await star('copy', 2);
    for (const sequence of [10, 20, 30]) {
      await forge(1, 0, '10.6.6.6:7000', sequence);
      await wait(20_000);
    }
    expect(notes(0, 1).filter((text) => text === '10.0.0.2:7000')).toHaveLength(2);
  });

  it('is withdrawn by a node that turns peer exchange off, which then dials nobody', async () => {
    const { cluster, at, start, wait, linksOf } = await star('withdraw', 3);
    cluster.crash(2);
    await wait(15_000);
    await start(2, { isOn: false });
    at(2).peerExchange.withdraw();
    await wait(5_000);
    expect([...at(1).peerExchange.addresses().keys()]).toEqual([at(0).did]);
    await wait(60_000);
    expect(linksOf(2)).toEqual([0]);
  });
});

it('operators neither see the topic nor change it', async () => {
  const heard = [];
  const happened = (_place, { event }) => event === 'heard' && heard.push(event);
  const { cluster, at, notes } = await star('hidden', 2, { happened });
  expect([notes(0, 1), heard]).toEqual([['10.0.0.2:7000'], []]);
  const listed = [...at(0).topics(), ...at(0).coordination().topics].map(({ topic }) => topic);
  expect(listed).not.toContain(ADDRESS_TOPIC);
  expect(at(0).close(ADDRESS_TOPIC)).toBe(false);
  expect(at(0).open(ADDRESS_POLICY).status).toBe('topic_reserved');
  expect((await answerOf(cluster, at(0).publish(ADDRESS_TOPIC, 'x'))).status).toBe(
    'topic_reserved',
  );
});
