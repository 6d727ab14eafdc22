/** Everyday mishaps at the command line: a suspended node, a lost key, a wrong file name, a singular. */
import { existsSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { isSilent } from '#reference/daemon/serving/silence.ts';
import { createHome } from '#reference/library/node.ts';
import {
  cleanUp,
  inProcess,
  refusal,
  resultOf,
  start,
  temporary,
  until,
} from '#test/support/command.ts';
import { paidHome } from '#test/reference/daemon/home/damaged-home.ts';

afterAll(cleanUp);

it.skipIf(process.platform === 'win32')(
  'a payment beside a suspended node warns, and is made when the node continues',
  async () => {
    const { home } = await paidHome();
    const node = start(['node', 'start', 'alone', 'host', '127.0.0.1', 'data', home]);
    await until('the start', () => node.out().includes('listening') || undefined);
    node.child.kill('SIGSTOP');
    const pay = start(['node', 'pay', 'ben', '2', 'json', 'data', home]);
    await until('the warning', () => pay.err() || undefined).finally(() =>
      node.child.kill('SIGCONT'),
    );
    const { code, out, err } = await pay.ended;
    expect(err).toMatch(
      new RegExp(`^warning: .*"kill -CONT ${node.child.pid}".*do not type it again.*\n$`),
    );
    expect([code, JSON.parse(out)]).toMatchObject([0, { result: { amount: '2.00' } }]);
  },
);

it('a server that refuses the probe is not silent', async () => {
  const server = createServer((_request, response) => response.writeHead(404).end());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  expect(
    await isSilent({ address, token: 'any', pid: process.pid }).finally(() => server.close()),
  ).toBe(false);
});

it('no key is made beside the data of a lost one, and the key of a backup opens them', async () => {
  const { home } = await paidHome();
  const [key, restored] = [join(home, 'key.json'), temporary()];
  await inProcess('backup', `${home}.backup`, 'data', home);
  rmSync(key);
  for (const words of [
    ['status'],
    ['init'],
    ['init', 'network', 'other'],
    ['join', join(home, 'network.json')],
  ]) {
    expect(await inProcess(...words, 'data', home)).toEqual(
      refusal(1, 'key_missing', /restore FILE data DIR.*join .*network.json"? data DIR/),
    );
  }
  await expect(createHome(home)).rejects.toMatchObject({ code: 'key_missing' });
  expect(existsSync(key)).toBe(false);
  await inProcess('restore', `${home}.backup`, 'data', restored);
  renameSync(join(restored, 'key.json'), key);
  resultOf(await inProcess('pay', 'ben', '2', 'json', 'data', home));
});

it('no key is made where only a note or a snapshot is left', async () => {
  const [{ home }, other] = [await paidHome(), temporary()];
  for (const name of ['key.json', 'store', 'snapshot', 'snapshot.previous'])
    rmSync(join(home, name), { recursive: true, force: true });
  writeFileSync(join(other, 'snapshot'), '');
  for (const each of [home, other])
    await expect(createHome(each)).rejects.toMatchObject({ code: 'key_missing' });
});

it('every command describes a wrong file in plain words', async () => {
  const { home } = await paidHome();
  const readers = [
    'restore',
    'join',
    'import',
    'council verify',
    'contract check',
    'pay from',
    'council propose members',
    'init network other members',
  ];
  const writers = ['backup', 'export', 'council export', 'balances file', 'history file'];
  for (const words of [...readers, ...writers]) {
    for (const file of [join(home, 'no', 'file'), home, join(home, 'key.json', 'file')]) {
      const { err } = await inProcess(...words.split(' '), file, 'data', home);
      expect(err).toMatch(/there is no such|is (?:not )?a folder/);
      expect(err).not.toMatch(/ENOENT|EISDIR|ENOTDIR/);
    }
  }
});

it('a singular means its plural, until a currency has that name', async () => {
  const { home } = await paidHome();
  const say = (...words: readonly string[]) => inProcess(...words, 'json', 'data', home);
  expect(resultOf(await say('pay', 'ben', '2', 'hour'))).toMatchObject({ currency: 'hours' });
  writeFileSync(`${home}.csv`, 'to;amount;currency\nben;3;hour\n');
  expect(resultOf(await say('pay', 'from', `${home}.csv`))).toMatchObject({
    payments: [{ currency: 'hours' }],
  });
  resultOf(await say('council', 'propose', 'currency', 'hour'));
  resultOf(await say('currencies', 'leave', 'hour'));
  expect((await say('pay', 'ben', '2', 'hour')).out).toContain('does not follow hour:');
});
