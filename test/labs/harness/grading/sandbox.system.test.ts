/** The sandbox: what a child of the grader cannot reach. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { commandIn, findSandbox } from '#labs/harness/grading/node/sandbox.ts';
import { grade } from '#labs/harness/grading/grade.ts';
import { nodeHost } from '#labs/harness/grading/node/host.ts';
import { createRunner } from '#labs/harness/grading/runner.ts';
import { LIMITS } from '#labs/harness/grading/wire.ts';
import { DEADLINE_MS } from '#test/support/deadline.ts';
import { makeEmptyFolder, makeFolder, targetOf, TERMS } from './fixture/lab.ts';

const sandbox = await findSandbox();

/** Returns a script in place of the kit's. It reports how each attempt ends, with these ports on loopback. */
const attempting = (tcpPort: number, udpPort: number): string => `
const { once } = require('node:events');
const fs = require('node:fs');
const attempts = {
  itself: () => fs.readFileSync(__filename),
  files: () => fs.readFileSync(process.execPath),
  programs: () => require('node:child_process').execFileSync(process.execPath, ['--version']),
  tcp: () => once(require('node:net').connect(${tcpPort}, '127.0.0.1'), 'connect'),
  udp() {
    const socket = require('node:dgram').createSocket('udp4');
    socket.bind(0, '127.0.0.1', () => socket.connect(${udpPort}, '127.0.0.1'));
    return once(socket, 'connect');
  },
  dns() {
    const resolver = new (require('node:dns').promises.Resolver)();
    resolver.setServers(['127.0.0.1:${udpPort}']);
    return resolver.resolve4('kit.test').catch((error) => {
      if (error.code !== 'ENOTFOUND') throw error;
    });
  },
};
let nonce;
process.stdin.on('data', async (data) => {
  const say = (line) => fs.writeSync(3, nonce + ' ' + JSON.stringify(line) + '\\n');
  if (!nonce) {
    nonce = String(data).split('\\n')[0];
    return say({ kind: 'ready' });
  }
  const ends = {};
  for (const [name, attempt] of Object.entries(attempts)) {
    ends[name] = await Promise.try(attempt).then(() => 'reached', ({ code }) => code);
  }
  say({ kind: 'threw', name: '', message: JSON.stringify(ends), stack: '' });
});`;

/** Turns a DNS query into the response "no such name", by its flags (RFC 1035 section 4.1.1). */
const noSuchName = (query: Buffer): Buffer => query.fill(Uint8Array.of(0x81, 0x83), 2, 4);

it('lets a script of the npm package read the packages that it imports', () => {
  const packages = path.join(makeEmptyFolder(), 'node_modules');
  const folder = path.join(packages, 'murmuration-kit/dist');
  mkdirSync(folder, { recursive: true });
  const command = commandIn(sandbox, [], path.join(folder, 'kit.mjs'));
  expect(command).toContain(`--allow-fs-read=${realpathSync(packages)}`);
});

it.each([
  ['reached', 'without a sandbox', {}],
  // A network namespace would hide a hole in the permission model, and most systems have none.
  ['ERR_ACCESS_DENIED', 'in a sandbox without wrappers', { sandbox: { wrapper: [] } }],
])('files, programs and the network: %s %s', async (end, _, options) => {
  await using tcp = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
  await using udp = createSocket('udp4').bind(0, '127.0.0.1');
  udp.on('message', (query, { port, address }) => udp.send(noSuchName(query), port, address));
  await Promise.all([once(tcp, 'listening'), once(udp, 'listening')]);
  const kit = path.join(makeEmptyFolder(), 'kit.cjs');
  writeFileSync(kit, attempting((tcp.address() as AddressInfo).port, udp.address().port));
  const runner = createRunner(nodeHost, {
    kit,
    limits: { ...LIMITS, replyMs: DEADLINE_MS },
    ...options,
  });
  onTestFinished(() => runner.close());
  const reply = await runner.load({ script: '', filename: '' });
  expect(JSON.parse((reply as { message: string }).message)).toEqual({
    itself: 'reached',
    files: end,
    programs: end,
    tcp: end,
    udp: end,
    dns: end,
  });
});

it('changes no result', async () => {
  const target = targetOf(makeFolder({ 'sum.ts': 'export const add = () => 3;\n' }));
  const [outside, inside] = [
    await grade({ ...target, ...TERMS }),
    await grade({ ...target, ...TERMS, sandbox }),
  ];
  expect(outside.points).toBe(8);
  expect(inside).toEqual(outside);
});
