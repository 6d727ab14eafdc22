/** Peer exchange at the terminal and in the library, with nodes on this computer. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { startNode } from '#reference/library/node.ts';
import { cleanUp, inProcess, resultOf, start, temporary } from '#test/support/command.ts';

afterAll(cleanUp);

const lane = async () => {
  const root = temporary();
  const home = (name) => join(root, name);
  const type = (name, line) => inProcess(...line.split(' '), 'data', home(name));
  const members = [];
  for (const name of ['ben', 'cleo']) {
    members.push(`${name}=${resultOf(await type(name, 'init json')).did}`);
  }
  await type('ann', `init network lane name ann members ${members.join(',')}`);
  for (const name of ['ben', 'cleo']) await type(name, `join ${join(home('ann'), 'network.json')}`);
  const up = async (name, ...words) => {
    const node = start([
      'node',
      'start',
      'alone',
      'host',
      '127.0.0.1',
      ...words,
      'data',
      home(name),
    ]);
    const [greeting, address] = await node.said(/listening at (\S+)[^]*Ctrl-C/);
    const stop = () => Promise.all([type(name, 'stop'), node.ended]);
    return { ...node, greeting: greeting.replaceAll(/\s+/g, ' '), address, stop };
  };
  return { home, type, up };
};

it('the first start names the word that turns it off, and the choice is remembered', async () => {
  const { home, type, up } = await lane();
  const greetings = [];
  for (const words of [[], [], ['unshared'], [], ['shared']]) {
    const node = await up('ann', ...words);
    greetings.push(
      /Members will see this address.*"unshared"|does not share/
        .exec(node.greeting)?.[0]
        .slice(0, 14),
    );
    await node.stop();
  }
  const [told, off] = ['Members will s', 'does not share'];
  expect(greetings).toEqual([told, undefined, off, off, told]);
  expect((await type('ann', 'start shared unshared')).code).toBe(64);

  // The file of an earlier release says nothing about it.
  const path = join(home('ann'), 'start.json');
  const { isShared: _, ...released } = JSON.parse(readFileSync(path, 'utf8'));
  writeFileSync(path, JSON.stringify(released));
  expect((await up('ann')).greeting).toContain(told);
});

it('sync reaches a member without the inviter, until the address is forgotten', async () => {
  const { type, up } = await lane();
  const ann = await up('ann');
  const ben = await up('ben', 'peers', ann.address);
  const cleo = await up('cleo', 'peers', ann.address);
  await ben.said(/linked with cleo/);
  const sync = (seconds) => type('cleo', `sync alone host 127.0.0.1 timeout ${seconds}`);
  await cleo.stop();
  expect((await sync(300)).code).toBe(0);
  await ann.stop();
  expect((await sync(300)).out).toContain('up to date with ben');
  expect((await type('cleo', `dial ${ben.address} forget`)).code).toBe(0);
  // ben knows the address of cleo, and would dial it sooner or later.
  await ben.stop();
  const { err } = await sync(3);
  expect(err).toContain('no peer has answered');
  expect(err).not.toContain('ben');
});

it('a node of the library takes part only if it is asked to', async () => {
  const { home, up } = await lane();
  const ann = await up('ann');
  const ben = await up('ben', 'peers', ann.address);
  const run = async (options) => {
    const node = await startNode(home('cleo'), { peers: [ann.address], ...options });
    onTestFinished(node.stop);
    return node;
  };
  const quiet = await run({});
  await quiet.ask('network.sync', { timeoutMs: 20_000 });
  await quiet.stop();
  expect((await inProcess('dial', ben.address, 'forget', 'data', home('cleo'))).code).not.toBe(0);
  await run({ shared: true });
  await ben.said(/linked with cleo/);
});
