/** What a node remembers for its next start, and how `stop` ends it. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { reachOf } from '#reference/commands/node/daemon/link-words.ts';
import type { Home } from '#reference/daemon/home/home.ts';
import { ADDRESSES_MAX, withAddresses } from '#reference/daemon/home/start-file.ts';
import { startNode } from '#reference/library/node.ts';
import {
  cleanUp,
  inProcess,
  inProcessOf,
  refusal,
  resultOf,
  run,
  start,
  temporary,
} from '#test/support/command.ts';
import { foundCooperative } from '#test/support/cooperative.ts';
import { copyAll } from '#test/support/copy.ts';
import { releasedCommands } from '#test/support/released-commands.ts';
import { twoHomes } from '#test/support/two-homes.ts';

afterAll(cleanUp);

type Place = Pick<Home, 'directory'>;
const type = ({ directory }: Place, line: string) =>
  inProcess(...line.split(' '), 'data', directory);
const begin = ({ directory }: Place, ...words: string[]) =>
  start(['node', 'start', 'alone', 'host', '127.0.0.1', ...words, 'data', directory]);
const up = async (home: Place, ...words: string[]) => {
  const node = begin(home, ...words);
  const [, address] = await node.said(/listening at (\S+)[^]*Ctrl-C/);
  return { ...node, address: address! };
};
const fileOf = ({ directory }: Place) => join(directory, 'start.json');

it.each(['dial', 'peers'])('an address from "%s" is dialled until "forget"', async (word) => {
  const [alice, bob] = await twoHomes();
  const { address } = await up(alice);
  const first = await up(bob, ...(word === 'peers' ? [word, address] : []));
  if (word === 'dial') await type(bob, `dial ${address}`);
  first.child.kill('SIGKILL');
  await first.ended;
  expect((await type(bob, 'sync alone host 127.0.0.1 timeout 300')).out).toContain(
    'up to date with alice',
  );

  // `forget` is tried once on a running node, and once on a stopped one.
  if (word === 'dial') await (await up(bob)).said(/linked with alice/);
  expect(resultOf(await type(bob, `dial ${address} forget json`))).toEqual({ forgotten: address });
  if (word === 'dial') await type(bob, 'stop');
  await up(bob);
  expect(resultOf(await type(bob, 'status json'))).toMatchObject({ dials: [] });
});

it('a remembered port that is taken is replaced, and a typed one is refused', async () => {
  const [alice] = await twoHomes();
  const socket = createSocket('udp4').bind(0, '127.0.0.1');
  onTestFinished(() => void socket.close());
  await once(socket, 'listening');
  const { port } = socket.address();
  // This file has version 1 of the format. Every later version of the kit must read it.
  writeFileSync(
    fileOf(alice),
    `{"kind":"murmuration/start/1","listening":"127.0.0.1:${port}","peers":[],"wishedName":null}`,
  );
  expect(await begin(alice, 'port', `${port}`).ended).toEqual(refusal(4, 'port_in_use', /in use/));

  const node = await up(alice);
  await type(alice, 'pay bob 1');
  expect((await type(alice, 'stop')).out).toMatch(/has stopped.*\nunconfirmed: /);
  expect(await node.ended).toMatchObject({
    code: 0,
    err: expect.stringContaining(`port ${port} is in use`),
  });
  expect(JSON.parse(readFileSync(fileOf(alice), 'utf8')).listening).toBe(node.address);
  expect(await type(alice, 'stop')).toEqual(refusal(1, 'node_not_running', /nothing to stop/));
});

it.each([
  [{}, undefined, '0.0.0.0', false, []],
  [{}, { listening: '0.0.0.0:7001', host: '10.0.0.5' }, '0.0.0.0', false, []],
  [{}, { listening: '[::1]:7001', isAlone: true }, '::1', true, ['host ::1', 'alone']],
  [{ host: '0.0.0.0' }, { listening: '10.0.0.5:7001', isAlone: true }, '0.0.0.0', true, ['alone']],
  [
    { mdns: '' },
    { listening: '10.0.0.5:7001', isAlone: true },
    '10.0.0.5',
    false,
    ['host 10.0.0.5'],
  ],
  [{ interface: '10.0.0.5' }, { listening: null, isAlone: true }, '0.0.0.0', false, []],
])('the words %j after a start with %j', (typed, last, host, isAlone, remembered) => {
  expect(reachOf({ values: new Map(Object.entries(typed)), rest: [] }, last)).toMatchObject({
    host,
    isAlone,
    remembered: remembered.map((words) => ({ words })),
  });
});

it('"alone" and "host" hold for the next start, and for an invitation', async () => {
  const [alice] = await twoHomes();
  const first = await up(alice);
  await type(alice, 'stop');
  await first.ended;
  expect(resultOf(await type(alice, 'invite json'))).toMatchObject({ addresses: [first.address] });
  const again = start(['node', 'start', 'data', alice.directory]);
  const [said] = await again.said(/listening at[^]*Ctrl-C/);
  expect(said).toContain(`listening at ${first.address} `);
  expect(said).toMatch(/remembers "host 127.0.0.1"[^]*remembers "alone"[^]*no mDNS/);
});

it('a backup has port and peers, and the release can restore it', async () => {
  const [alice, bob] = await twoHomes();
  await up(alice, 'peers', (await up(bob)).address);
  const [file, now, old] = [join(temporary(), 'alice.backup'), temporary(), temporary()];
  await inProcess('backup', file, 'data', alice.directory);
  await inProcess('restore', file, 'data', now);
  expect(readFileSync(fileOf({ directory: now }))).toEqual(readFileSync(fileOf(alice)));
  const released = inProcessOf(await releasedCommands());
  for (const words of [['restore', file], ['verify']]) {
    expect(await released(...words, 'data', old)).toMatchObject({ code: 0 });
  }
});

it('stop in a copy of a directory leaves the original running', async () => {
  const [alice] = await twoHomes();
  await up(alice);
  const copy = { directory: join(temporary(), 'copy') };
  copyAll(alice.directory, copy.directory);
  expect(await type(copy, 'stop')).toEqual(refusal(1, 'node_not_running', /nothing to stop/));
  expect(resultOf(await type(alice, 'status json'))).toMatchObject({ running: true });
});

it('a damaged file is set aside, and the node starts', async () => {
  const [alice] = await twoHomes();
  writeFileSync(fileOf(alice), '{"peers":');
  const node = await up(alice);
  await type(alice, 'stop');
  expect((await node.ended).err).toMatch(/^warning: .*start.json cannot be read.*\n$/);
  expect(readFileSync(`${fileOf(alice)}.damaged`, 'utf8')).toBe('{"peers":');
});

it('the list of addresses is bounded, and has one certificate for a port', () => {
  const many = Array.from({ length: ADDRESSES_MAX }, (_, index) => `a:${index + 1}`);
  expect(withAddresses(many, ['a:1', 'b:1'])).toEqual([...many.slice(2), 'a:1', 'b:1']);
  expect(withAddresses(['a:1', 'a:1/old'], ['a:1/new'])).toEqual(['a:1', 'a:1/new']);
});

it('a long invitation is a file, and leads to a link over WebTransport', async () => {
  const [cwd, ann, emil] = [temporary(), { directory: temporary() }, { directory: temporary() }];
  const members = foundCooperative(12).members.map(({ signer }, at) => `member${at}=${signer.did}`);
  await type(ann, `init network lane members ${members.join()}`);
  const node = await up(ann, 'transport', 'webtransport');
  expect((await run(['node', 'invite', 'data', ann.directory], { cwd })).out).toBe(
    'invitation.txt\n',
  );
  const { out } = await inProcess(
    'join',
    join(cwd, 'invitation.txt'),
    'name',
    'emil',
    'data',
    emil.directory,
  );
  await up(emil, .../^next: npm run node start (.*?) data/m.exec(out)![1]!.split(' '));
  await node.said(/asks to join as "emil"/);
  for (const word of ['emil', 'all']) {
    expect(await type(ann, `council propose member ${word}`)).toEqual(
      refusal(64, 'usage', /fingerprint/),
    );
  }
});

it('stop ends the node of a program, and not the program', async () => {
  const [alice] = await twoHomes();
  const stop = () => run(['node', 'stop', 'data', alice.directory]);
  const deaf = await startNode(alice.directory);
  expect(await stop()).toEqual(refusal(1, 'store_locked', /does not answer commands/));
  await deaf.stop();
  const node = await startNode(alice.directory, { control: true });
  expect(await stop()).toMatchObject({ code: 0 });
  expect(await node.stopped).toBeUndefined();
});
