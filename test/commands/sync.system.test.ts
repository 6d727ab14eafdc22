import { expect, it, onTestFinished } from 'vitest';
import { startNode, type NodeOptions } from '#reference/library/node.ts';
import type { Home } from '#reference/operations/home/home.ts';
import { inProcess, resultOf, run } from '#test/support/command.ts';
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

it('delivers the payment of a program that starts, pays and stops', async () => {
  const [alice, bob] = await twoHomes();
  const peer = await start(bob);
  const job = await start(alice, { peers: [peer.address] });
  await job.ask('ledger.pay', { to: 'bob', amount: '1' });
  await job.stop();
  expect((await peer.ask('ledger.history')).entries).toHaveLength(1);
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
  expect((await type(alice, 'history bob from 2200-01-01 csv')).out).toContain(
    ',bob,0,7.25,hours,',
  );
});
