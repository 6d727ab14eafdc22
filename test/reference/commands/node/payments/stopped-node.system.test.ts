/** `pay` on a stopped node asks its remembered peers first, and delivers afterwards. */
import { existsSync, writeFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { readSettings } from '#reference/config.ts';
import { catchUp } from '#reference/daemon/catch-up.ts';
import { openOffline, startDaemon } from '#reference/daemon/daemon.ts';
import { homeAt } from '#reference/daemon/home/home.ts';
import { updateStartFile } from '#reference/daemon/home/start-file.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { startNode } from '#reference/library/node.ts';
import { DIGEST_WAIT_MS_MAX } from '#reference/node/authoring/own-chain.ts';
import { runMethod } from '#reference/operations/methods.ts';
import { launch, MAIN, refusal, until } from '#test/support/command.ts';
import { DEADLINE_MS } from '#test/support/deadline.ts';
import { foundLane } from '#test/support/lane.ts';

/** otto has paid 1 hour, and then 2 from a laptop. The node of ines has both payments. */
const oldDirectory = async () => {
  const lane = await foundLane('baseline 100 cap 200');
  const { must, copy, carry, at } = lane;
  await must('otto', 'pay ines 1');
  await copy('otto', 'laptop');
  await must('laptop', 'pay ines 2');
  await carry('laptop', 'ines');
  const start = async (who: string, options = {}) => {
    const node = await startNode(at(who), options);
    onTestFinished(node.stop);
    return node;
  };
  const remember = (file) =>
    updateStartFile(homeAt(at('otto')), () => ({ listening: '127.0.0.1:1', ...file }));
  const open = async () => {
    const node = await openOffline(homeAt(at('otto')), referenceLayers, readSettings());
    onTestFinished(node.stop);
    return node;
  };
  return { ...lane, start, remember, open, home: homeAt(at('otto')) };
};

const changesOn = async (node) =>
  (await node.ask('ledger.history')).entries.map(({ change }) => change);

it('continues the chain of another directory, although the first peer is behind too', async () => {
  const { start, remember, open, home } = await oldDirectory();
  const [pia, ines] = [await start('pia'), await start('ines')];
  await remember({ peers: [pia.address, ines.address] });
  const otto = await open();
  expect(await catchUp(home, otto, DEADLINE_MS)).toBeUndefined();
  expect(await runMethod(otto, 'ledger.pay', { to: 'ines', amount: '5' })).toMatchObject({
    ok: true,
  });
  await expect.poll(() => changesOn(ines)).toEqual(['+1.00', '+2.00', '+5.00']);
});

it('knows the refund of another directory in a program that starts and signs at once', async () => {
  const { start, pay, carry, must } = await oldDirectory();
  const entry = await pay('pia', 'otto 4');
  await carry('pia', 'otto', 'laptop');
  await must('laptop', `refund ${entry}`);
  await carry('laptop', 'ines');
  const ines = await start('ines');
  const otto = await start('otto', { peers: [ines.address] });
  const beganMs = performance.now();
  const { code } = await otto.ask('ledger.refund', { entry }).catch((error) => error);
  // On a busy machine, the wait may end before the peer has answered.
  const isLate = performance.now() - beganMs >= DIGEST_WAIT_MS_MAX;
  expect(code).toBeOneOf(isLate ? ['refunded_already', undefined] : ['refunded_already']);
});

it('asks a member whose address it has learned, unless it shares none', async () => {
  const { start, remember, open, home } = await oldDirectory();
  const pia = await start('pia', { shared: true });
  const running = await startDaemon({
    home,
    layers: referenceLayers,
    settings: readSettings(),
    listen: '127.0.0.1:0',
    peers: [{ address: pia.address, did: undefined }],
    multicast: undefined,
    logLevel: 'error',
  });
  running.node.peerExchange.start();
  await until('the address of pia', () => running.node.peerExchange.addresses().get(pia.did));
  await running.stop();
  for (const isShared of [false, true]) {
    await remember({ isShared });
    const otto = await open();
    await catchUp(home, otto, DEADLINE_MS);
    expect(otto.peers().map(({ did }) => did)).toEqual(isShared ? [pia.did] : []);
    await otto.stop();
  }
});

it('delivers a payment and a list, but nothing with "offline"', async () => {
  const { start, remember, carry, must, run, at } = await oldDirectory();
  const ines = await start('ines', { control: true });
  await updateStartFile(homeAt(at('laptop')), () => ({ peers: [ines.address] }));
  writeFileSync(at('list.csv'), 'to,amount\nines,0.02\n');
  for (const words of ['pay ines 0.01', `pay from ${at('list.csv')} anyway`]) {
    // On a busy machine, two seconds may be too short.
    await until(words, async () => /a peer has it too\n$/.exec(await must('laptop', words))?.[0]);
  }
  const delivered = await changesOn(ines);
  expect(delivered.at(-1)).toBe('+0.02');

  await remember({ peers: [ines.address] });
  expect(await must('otto', 'pay ines 5 offline')).toContain('no peer has it yet');
  expect(await changesOn(ines)).toEqual(delivered);
  expect(await run('ines', 'pay otto 1 offline')).toEqual(refusal(64, 'usage', /the node runs/));
  await carry('otto', 'ines');
  expect(await must('ines', 'ledger conflicts')).toContain('undecided');
});

it('asks before it checks the first list of a new directory, whose payee has joined later', async () => {
  const { start, must, run, key, at } = await oldDirectory();
  await must('ines', `council propose member ${await key('fay')} name fay`);
  const ines = await start('ines');
  await updateStartFile(homeAt(at('pia')), () => ({ peers: [ines.address] }));
  writeFileSync(at('list.csv'), 'to,amount\nfay,1\n');
  expect((await run('pia', 'pay from', at('list.csv'), 'ofline')).err).toContain('"offline"?');
  await until('a list that knows fay', async () => {
    const { code } = await run('pia', 'pay from', at('list.csv'), 'dry');
    return code === 0 || undefined;
  });
});

it('pays if no remembered peer answers, and if its remembered address is gone', async () => {
  const { start, remember, run } = await oldDirectory();
  const { address, stop } = await start('pia');
  await stop();
  await remember({ peers: [address] });
  const paid = { code: 0, out: expect.stringContaining('no peer has it yet') };
  expect(await run('otto', 'pay ines 3')).toEqual({ ...paid, err: '' });
  await remember({ listening: '192.0.2.1:1' });
  expect(await run('otto', 'pay ines 4')).toEqual({
    ...paid,
    err: expect.stringMatching(/^warning: no peer can be asked/),
  });
});

it.skipIf(!existsSync('/dev/full'))(
  'says that a payment is stored if the answer is lost',
  async () => {
    const { must, at } = await foundLane();
    writeFileSync(at('list.csv'), 'to,amount\nines,2\n');
    const intoFullDisk = (...words: string[]) =>
      launch('sh', [
        '-c',
        '"$@" >/dev/full',
        'sh',
        process.execPath,
        ...MAIN,
        'node',
        ...words,
        'data',
        at('otto'),
      ]).ended;
    const stored = {
      code: 0,
      out: '',
      err: expect.stringMatching(/^warning: .* stored.*ENOSPC.*\n$/),
    };
    expect(await intoFullDisk('pay', 'ines', '1')).toEqual(stored);
    // A list is shown before it is paid.
    expect(await intoFullDisk('pay', 'from', at('list.csv'))).toMatchObject({ code: 4 });
    expect(await intoFullDisk('pay', 'from', at('list.csv'), 'json')).toEqual(stored);
    expect(await must('otto', 'balances')).toMatch(/otto +-3\.00/);
  },
);
