import { expect, it, onTestFinished } from 'vitest';
import type { Home } from '#reference/daemon/home/home.ts';
import { startNode, type NodeOptions } from '#reference/library/node.ts';
import { inProcess, resultOf, run, until } from '#test/support/command.ts';
import { DEADLINE_MS } from '#test/support/deadline.ts';
import { foundLane } from '#test/support/lane.ts';
import { twoHomes } from '#test/support/two-homes.ts';

const type = (home: Home, line: string) => inProcess(...line.split(' '), 'data', home.directory);

const start = async (home: Home, options?: NodeOptions) => {
  const node = await startNode(home.directory, options);
  onTestFinished(node.stop);
  return node;
};

it('shows a payment as unconfirmed until sync has delivered it', async () => {
  const [alice, bob] = await twoHomes();
  await type(alice, 'pay bob 1');
  await type(bob, 'pay alice 3');
  for (const line of ['status', 'history']) {
    expect((await type(alice, line)).out).toContain('no peer is known to hold 1 of your payments');
  }
  expect((await type(alice, 'history csv')).out).not.toContain('unconfirmed');

  const { address } = await start(bob, { control: true });
  const alone = await type(bob, 'sync timeout 1 json');
  expect([alone.code, JSON.parse(alone.out)]).toMatchObject([1, { status: 'no_peer_answered' }]);

  const words = `node sync alone host 127.0.0.1 peers ${address} json data`.split(' ');
  expect(resultOf(await run([...words, alice.directory]))).toEqual({
    peers: ['bob'],
    unconfirmed: [],
  });
  expect(resultOf(await type(alice, 'status json'))).toMatchObject({ records: 2, unconfirmed: [] });
});

it('names the address at which nobody has answered', async () => {
  const [alice, bob] = await twoHomes();
  const { address, stop } = await start(bob);
  await stop();
  const { err } = await type(alice, `sync alone host 127.0.0.1 timeout 1 peers ${address}`);
  expect(err).toContain(`Try again while a node runs at ${address}`);
});

it('delivers the payment of a program that starts, pays, waits and stops', async () => {
  const [alice, bob] = await twoHomes();
  const peer = await start(bob);
  const job = await start(alice, { peers: [peer.address] });
  await job.ask('ledger.pay', { to: 'bob', amount: '1' });
  await job.waitForDelivery({ timeoutMs: DEADLINE_MS });
  await job.stop();
  expect((await peer.ask('ledger.history')).entries).toHaveLength(1);
});

it('gives a payment a moment to leave, if a program stops without waiting', async () => {
  const [alice, bob] = await twoHomes();
  const peer = await start(bob);
  // On a busy machine, one such moment may be too short.
  await until('a run whose payment is confirmed', async () => {
    const job = await start(alice, { peers: [peer.address] });
    await job.ask('ledger.pay', { to: 'bob', amount: '0.01' });
    await job.stop();
    return (await type(alice, 'status')).out.includes('unconfirmed') ? undefined : true;
  });
  expect((await peer.ask('ledger.history')).entries).not.toEqual([]);
});

it('ends the wait for an absent peer at the deadline, or when the node stops', async () => {
  const node = await start((await twoHomes())[0]);
  await node.waitForDelivery({ timeoutMs: 0 });
  await node.ask('ledger.pay', { to: 'bob', amount: '1' });
  await expect(node.waitForDelivery({ timeoutMs: 10 })).rejects.toMatchObject({
    code: 'deadline_exceeded',
  });
  const waiting = node.waitForDelivery().catch((error: unknown) => error);
  await node.stop();
  expect(await waiting).toMatchObject({ name: 'NodeError', code: 'node_not_running' });
});

it('shows the balance in a statement without payments', async () => {
  const [alice] = await twoHomes();
  await type(alice, 'pay bob 7.25');
  expect((await type(alice, 'history bob from 2200-01-01')).out).toContain('end: +7.25 hours');
  expect((await type(alice, 'history bob to 2000-01-01')).out).toContain('end: 0.00 hours');
});

it('ends the wait of a restored node beside a member who can know, and beside no other', async () => {
  const { run, must, carry, at } = await foundLane();
  await must('otto', 'pay ines 1');
  await must('otto', 'backup', at('backup'));
  await must('otto', 'pay ines 2');
  await carry('otto', 'ines');
  await must('again', 'restore', at('backup'));
  const syncWith = async (peer: string, seconds: number) => {
    const node = await startNode(at(peer));
    const ran = await run(
      'again',
      `sync alone host 127.0.0.1 timeout ${seconds} peers ${node.address}`,
    );
    await node.stop();
    return ran;
  };
  // The second time, pia has the backup's payment, but only from the restored node.
  for (const _ of [1, 2]) {
    await until(
      'an exchange with pia',
      async () => /cannot rely on pia/.exec((await syncWith('pia', 1)).err)?.[0],
    );
    expect((await run('again', 'pay ines 3')).err).toMatch(/^home_copied/);
  }
  expect((await syncWith('ines', 60)).code).toBe(0);
  await must('again', 'pay ines 3');
  expect(await must('again', 'balances')).toMatch(/otto +-6\.00/);
});
