/** Two networks that were founded by mistake, as real nodes: what both sides learn, and what their owners read. */
import { copyFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import type { NodeEvent } from '#contracts/node.ts';
import type { Foreigner } from '#contracts/surroundings.ts';
import { readSettings } from '#reference/config.ts';
import { startDaemon, type Daemon } from '#reference/daemon/daemon.ts';
import { foundNetwork } from '#reference/daemon/founding/found.ts';
import { homeAt, type Home } from '#reference/daemon/home/home.ts';
import {
  ensureIdentity,
  publicKeyOf,
  writeNetwork,
} from '#reference/daemon/home/key-and-genesis.ts';
import { TRANSPORTS, type TransportKind } from '#reference/daemon/transports.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import {
  cleanUp,
  inProcess,
  run as runCommand,
  start,
  temporary,
  until,
} from '#test/support/command.ts';

const daemons: Daemon[] = [];
afterAll(async () => {
  await Promise.all(daemons.map((daemon) => daemon.stop()));
  cleanUp();
});

/** A home with a network of its own, all of one name. */
const found = async (members = ''): Promise<Home> => {
  const home = homeAt(temporary());
  const { did } = await ensureIdentity(home, { sealed: false });
  const words = new Map([['members', members]]);
  await writeNetwork(home, foundNetwork(did, 'corner', words, publicKeyOf));
  return home;
};

const run = async (home: Home, transport: TransportKind, peers: readonly string[] = []) => {
  const daemon = await startDaemon({
    home,
    layers: referenceLayers,
    settings: readSettings(),
    transport,
    listen: '127.0.0.1:0',
    peers: peers.map((address) => ({ address, did: undefined })),
    multicast: undefined,
    logLevel: 'error',
  });
  daemons.push(daemon);
  const events: NodeEvent[] = [];
  daemon.node.watch((event) => events.push(event));
  return { ...daemon, node: daemon.node, address: daemon.address, events };
};

const metBy = ({ node }: Pick<Daemon, 'node'>): Promise<Foreigner> =>
  until('a node of another network', () => node.foreigners()[0]);

describe.each(TRANSPORTS)('two networks over %s', (transport) => {
  it('are seen by both sides, whichever closes the link first', async () => {
    const alice = await run(await found(), transport);
    const bob = await run(await found(), transport, [alice.address]);
    const proven = transport === 'quic';
    const { did, network } = { did: bob.node.did, network: bob.node.network.id };
    expect(await metBy(alice)).toMatchObject({ did, network, proven, side: 'listener' });
    const theirs = { did: alice.node.did, network: alice.node.network.id };
    expect(await metBy(bob)).toMatchObject({ ...theirs, proven, side: 'dialler' });
    // Bob dials again soon, because a person gave the address. Nobody is told twice.
    await until(
      'more dials',
      () => (alice.node.counters().get('hello_refused') ?? 0) > 2 || undefined,
    );
    expect(alice.events.filter(({ event }) => event === 'foreign')).toHaveLength(1);
  });
});

it('people who forget their data directory read which one it is', async () => {
  const home = await found();
  await run(home, 'quic');
  // No other test runs a node in this folder.
  const cwd = temporary();
  mkdirSync(join(cwd, 'ann'));
  copyFileSync(home.controlPath, join(cwd, 'ann', 'control.json'));
  const asked = await runCommand(['node', 'peers'], { cwd });
  expect(asked).toMatchObject({ code: 1, out: '' });
  const runs = 'no node runs in .*murmuration\\. One runs in ann: add "data ann"';
  expect(asked.err).toMatch(new RegExp(`^node_not_running: ${runs}`));
  const balances = await runCommand(['node', 'balances'], { cwd });
  expect(balances).toMatchObject({ code: 1, out: '' });
  expect(balances.err).toMatch(new RegExp(`^network_missing: ${runs}`));
});

it('people read that a node speaks another transport, and no command that cannot work', async () => {
  const { did } = await ensureIdentity(homeAt(temporary()), { sealed: false });
  const home = await found(`bob=${did}`);
  const { node, events } = await run(home, 'quic');
  const address = `10.0.0.7:7001/${'h'.repeat(43)}`;
  for (let times = 0; times < 3; times++) node.unlike(did, address);
  expect(events.filter(({ event }) => event === 'foreign')).toHaveLength(1);
  const asked = await inProcess('peers', 'data', home.directory);
  expect(asked.out).toContain('bob at 10.0.0.7 uses WebTransport, and this node uses QUIC');
  expect(asked.out).not.toMatch(/npm run node (?:dial|join)/);
});

it('people read who it is, which network is whose, and commands that lead to a link', async () => {
  const bobsHome = homeAt(temporary());
  const { did } = await ensureIdentity(bobsHome, { sealed: false });
  await writeNetwork(bobsHome, foundNetwork(did, 'corner', new Map(), publicKeyOf));
  const alicesHome = await found(`bob=${did}`);
  const local = ['host', '127.0.0.1', 'alone'];
  const alice = start(['node', 'start', ...local, 'data', alicesHome.directory]);
  const [, address = ''] = await alice.said(/listening at (\S+)/);
  const bob = await run(bobsHome, 'quic');

  // The Hellos name two different networks. Both terminals, `dial` and `peers` report the same.
  const dialled = await inProcess('dial', address, 'data', bobsHome.directory);
  const { id } = bob.node.network;
  const [, alicesId = ''] = /at \S+ is in another network, (\w{16})\n/.exec(dialled.out) ?? [];
  // Bob cannot know that he is a member there. So the ids decide, and a member is an exception.
  expect(dialled.out).toContain(`in corner (${id.slice(0, 16)})`.slice(id < alicesId ? 3 : 0));
  expect(dialled.out).toMatch(id < alicesId ? /If they say that you are a member/ : /mkdir joined/);
  await alice.said(new RegExp(`bob at 127.0.0.1 is in another network, ${id.slice(0, 16)}\\n`));
  await alice.said(new RegExp(`bob is a member of your network, corner \\(${alicesId}\\)`));
  const asked = await inProcess('peers', 'data', bobsHome.directory);
  expect(asked.out).toMatch(new RegExp(`^no open links\n\\S+ at ${address} is in another network`));
  const asJson = await inProcess('peers', 'json', 'data', bobsHome.directory);
  expect(JSON.parse(asJson.out)).toMatchObject({ ok: true, result: [], foreign: [{ address }] });

  // Bob does what he read: his key in a new directory, and the file of Alice.
  await bob.stop();
  const joined = homeAt(temporary());
  copyFileSync(bobsHome.keyPath, joined.keyPath);
  await inProcess('join', alicesHome.networkPath, 'data', joined.directory);
  const again = await run(joined, 'quic');
  const linked = await inProcess('dial', address, 'data', joined.directory);
  expect(linked).toMatchObject({ code: 0, out: expect.stringMatching(/^linked with \S+ at /) });
  await alice.said(/linked with bob/);
  const own = await inProcess('dial', again.address, 'data', joined.directory);
  expect(own).toMatchObject({ code: 1, err: expect.stringContaining('of this node itself') });

  // A typing mistake is taken back.
  const wrong = '127.0.0.2:9';
  const typed = await inProcess('dial', wrong, 'data', joined.directory);
  expect(typed.out).toContain(`npm run node dial ${wrong} forget data ${joined.directory}\n`);
  expect(again.node.dials()).toHaveLength(2);
  await inProcess('dial', wrong, 'forget', 'data', joined.directory);
  expect(again.node.dials()).toMatchObject([{ address }]);
  const unknown = await inProcess('dial', wrong, 'forget', 'data', joined.directory);
  expect(unknown).toMatchObject({ code: 1, err: expect.stringContaining('address_unknown') });
  alice.child.kill();
  await alice.ended;
});
