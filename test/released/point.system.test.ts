/**
 * The resume point, on Alice's directory of the first release: payments, a dispute, its refund and a certificate. A start from
 * the point gives what a start from all records gives, and damage to either is noticed.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import type { DurableStore, Write } from '#contracts/host.ts';
import type { Json } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { readSettings } from '#reference/config.ts';
import { homeAt } from '#reference/daemon/home/home.ts';
import { readHomeNetwork, readIdentity } from '#reference/daemon/home/key-and-genesis.ts';
import { startControl } from '#reference/daemon/serving/control.ts';
import { openAcknowledged } from '#reference/host/acknowledged-file.ts';
import { createHost } from '#reference/host/host.ts';
import { openStore } from '#reference/host/level-store.ts';
import { storeLines } from '#reference/host/store-lines.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { createNode } from '#reference/node/node.ts';
import type { NodeOptions } from '#reference/node/options.ts';
import { homeView } from '#reference/operations/home/methods.ts';
import { commandLines } from '#reference/operations/shared/command-lines.ts';
import { commitDurably, noTransport } from '#test/support/rig.ts';
import { cleanUp, inProcess, inProcessOf, run } from '#test/support/command.ts';
import { RELEASED } from '#test/support/released.ts';
import { releasedCommands, releasedHomes } from '#test/support/released-commands.ts';

const TOPIC = 'ledger:hours';
const SAMPLE = join(RELEASED, 'point-1.json');
const version = '5a07bab';

afterAll(cleanUp);

const withStore = async <Value>(
  directory: string,
  work: (store: DurableStore) => Promise<Value>,
) => {
  const store = await openStore(homeAt(directory).storePath);
  try {
    return await work(store);
  } finally {
    await store.close();
  }
};

const change = (directory: string, writes: (store: DurableStore) => readonly Write[]) =>
  withStore(directory, (store) => commitDurably(store, writes(store)));

const pointIn = (directory: string) =>
  withStore(directory, async (store) => {
    const found: { [key: string]: string } = {};
    for await (const [key, value] of store.load('point')) found[key] = value;
    return found;
  });

/** A node whose point moves with every second record. `read` has the entries that its start has read. */
const open = async (directory: string, more: Partial<NodeOptions> = {}) => {
  const home = homeAt(directory);
  const store = await openStore(home.storePath);
  const [texts, events] = [new Set<string>(), new Array<string>()];
  const get = (key: string) => {
    const text = store.get(key);
    if (key.startsWith('record/') && text?.includes(`"topic":"${TOPIC}"`)) texts.add(text);
    return text;
  };
  const log = { write: () => undefined, close: () => Promise.resolve() };
  const host = createHost({
    store: { ...store, get },
    transport: noTransport,
    log,
    logLevelMin: 'error',
  });
  const node = await createNode({
    host: { ...host, log: (_level, event) => void events.push(event) },
    network: await readHomeNetwork(home),
    signer: (await readIdentity(home)).signer,
    layers: referenceLayers,
    settings: readSettings(),
    commandLines,
    notes: await openAcknowledged(directory),
    pageRecords: 2,
    ...more,
  });
  return { node, store, events, read: texts.size };
};

const pay = (node: Node) =>
  node.pay({ currency: 'hours', to: node.network.genesis.names['bob']!, amount: 1n });

const shown = (node: Node) => ({
  topics: node.topics().filter(({ retention }) => !retention),
  balances: node.balances(TOPIC),
  histories: [...node.balances(TOPIC).keys()].map((account) => node.history(TOPIC, account)),
  credit: node.credit(TOPIC, node.did),
  disputes: node.disputes(TOPIC),
  conflicts: node.conflicts(TOPIC),
  council: node.council.view(),
  exported: [...node.exported(TOPIC)],
});

/** Alice's directory after a run with three payments: several pages, and one entry after them. */
const withPoint = async () => {
  const directory = join(releasedHomes(version), 'alice');
  const { node } = await open(directory);
  await node.start('127.0.0.1:0', []);
  for (let count = 0; count < 3; count++) expect(await pay(node)).toMatchObject({ ok: true });
  const [before, { knowledge, did }] = [shown(node), node];
  const others = knowledge(TOPIC)
    .tips()
    .find(({ author }) => author !== did)!.id;
  const own = knowledge(TOPIC).run(did, 1, 1)[0]!;
  await node.stop();
  return { directory, before, own, others };
};

const without = (id: string) => (): Write[] => [{ key: `record/${id}`, value: undefined }];
const withOtherDate =
  (id: string) =>
  (store: DurableStore): Write[] => [
    {
      key: `record/${id}`,
      value: store.get(`record/${id}`)!.replace('"timestamp":1', '"timestamp":2'),
    },
  ];

describe('a node with a resume point', () => {
  it('reads only the entries after it, answers as before, and goes on', async () => {
    const { directory, before } = await withPoint();
    const { node, read } = await open(directory);
    expect(read).toBe(1);
    expect(shown(node)).toEqual(before);
    expect(before.disputes).not.toEqual([]);
    expect(before.histories.flat().some(({ settled }) => settled)).toBe(true);
    expect(homeView(node)).toMatchObject({ checking: true });
    expect(await node.check()).toBe(true);
    expect(homeView(node)).toEqual({ signs: true, objection: null, loss: null });
    expect(await pay(node)).toMatchObject({ ok: true });
    const after = shown(node);
    await node.stop();

    const again = await open(directory);
    expect([again.read, shown(again.node)]).toEqual([0, after]);
    await again.node.stop();
    expect(await inProcess('verify', 'data', directory)).toMatchObject({ code: 0 });
  });

  it.each<[string, (store: DurableStore) => Write]>([
    ['a page is missing', () => ({ key: 'point/000001', value: undefined })],
    [
      'a page has changed',
      (store) => ({ key: 'point/000000', value: `${store.get('point/000000')} ` }),
    ],
    [
      'a page is cut off',
      (store) => ({ key: 'point/000000', value: store.get('point/000000')!.slice(0, 99) }),
    ],
    [
      'it is of a later version',
      (store) => ({
        key: 'point',
        value: store.get('point')!.replace('"version":1', '"version":2'),
      }),
    ],
    [
      'its tally is wrong',
      (store) => ({
        key: 'point',
        value: store.get('point')!.replace('"records":', '"records":1'),
      }),
    ],
  ])('reads all records if %s, and writes a new point', async (_what, damage) => {
    const { directory, before } = await withPoint();
    await change(directory, (store) => [damage(store)]);
    const { node, events } = await open(directory);
    expect([events, shown(node)]).toEqual([['point_unused'], before]);
    await node.start('127.0.0.1:0', []);
    await node.stop();

    const again = await open(directory);
    expect([again.read, shown(again.node)]).toEqual([0, before]);
    await again.node.stop();
  });

  it('gives no layer a page that is damaged', async () => {
    const { directory } = await withPoint();
    await change(directory, (store) => [
      { key: 'point/000000', value: `${store.get('point/000000')} ` },
    ]);
    let unpacked = 0;
    const ledger: typeof referenceLayers.ledger = (options) => {
      const real = referenceLayers.ledger(options);
      const unpack = (packed: Json) => {
        unpacked += 1;
        real.packing!.unpack(packed);
      };
      return { ...real, packing: { ...real.packing!, unpack } };
    };
    const { node, events } = await open(directory, { layers: { ...referenceLayers, ledger } });
    expect([events, unpacked]).toEqual([['point_unused'], 0]);
    await node.stop();
  });

  it('says in status that it checks, and lets no backup replace an older one meanwhile', async () => {
    const { directory } = await withPoint();
    const backup = () => inProcess('backup', join(directory, '../a.backup'), 'data', directory);
    expect(await backup()).toMatchObject({ code: 0 });
    const { node, store } = await open(directory);
    const token = 't'.repeat(43);
    const control = await startControl(node, token, { store, mailbox: referenceLayers.mailbox });
    const { address } = control;
    writeFileSync(
      homeAt(directory).controlPath,
      JSON.stringify({ address, token, pid: process.pid }),
    );
    const status = async () => (await inProcess('status', 'data', directory)).out;
    expect(await status()).toContain('still checking');
    expect(await backup()).toMatchObject({
      code: 64,
      err: expect.stringContaining('while the node checks'),
    });
    await node.check();
    expect(await status()).not.toContain('still checking');
    expect(await backup()).toMatchObject({ code: 0 });
    await control.close();
    await node.stop();
  });

  it('pays as a command of its own, which has nothing else to wait for', async () => {
    const { directory } = await withPoint();
    const paid = await run(['node', 'pay', 'bob', '0.02', 'json', 'data', directory]);
    expect([paid.code, JSON.parse(paid.out)]).toMatchObject([0, { ok: true }]);
  });

  it('gives every record to a ledger that cannot unpack', async () => {
    const { directory, before } = await withPoint();
    const ledger: typeof referenceLayers.ledger = (options) => {
      const { packing: _, ...rest } = referenceLayers.ledger(options);
      return rest;
    };
    const { node, read } = await open(directory, { layers: { ...referenceLayers, ledger } });
    expect([read, shown(node)]).toEqual([before.exported.length, before]);
    await node.stop();
  });

  it('does not bring back a surplus child of a fork that it has given up', async () => {
    const { directory } = await withPoint();
    const { node } = await open(directory);
    const { signer } = await readIdentity(homeAt(join(directory, '../bob')));
    const records = referenceLayers.records({
      content: referenceLayers.content(),
      network: node.network.id,
    });
    const last = node
      .history(TOPIC, signer.did)
      .findLast(({ record }) => record.author === signer.did)!.record;
    const { id, signature: _, sequence, timestamp, ...rest } = last;
    const rivals = [1, 2, 3]
      .map((more) =>
        records.sign(
          { ...rest, previous: id, sequence: sequence + 1, timestamp: timestamp + more },
          signer,
        ),
      )
      .sort((left, right) => (left.id < right.id ? 1 : -1));
    for (const rival of rivals) await node.imported(TOPIC, [rival as unknown as Json]);
    expect(node.knowledge(TOPIC).has(rivals[0]!.id)).toBe(false);
    const before = shown(node);
    await node.stop();

    const again = await open(directory);
    expect([again.events, shown(again.node)]).toEqual([['point_unused'], before]);
    await again.node.stop();
  });
});

describe.each([
  ['is gone', without],
  ['has changed', withOtherDate],
])('if a record before the point %s', (_what, damage) => {
  it('a running node ends, and its next start reports the loss', async () => {
    const { directory, others } = await withPoint();
    await change(directory, damage(others));
    const { node } = await open(directory);
    const failed = new Promise((resolve) =>
      node.watch((event) => event.event === 'failed' && resolve(event.reason)),
    );
    await node.start('127.0.0.1:0', []);
    expect(await failed).toMatch(/Start the node again/);
    await node.stop();

    const again = await open(directory);
    expect(again.node.home().loss?.records).toBeGreaterThan(0);
    await again.node.stop();
  });

  it('and it is an own record, nothing is signed', async () => {
    const { directory, own, before } = await withPoint();
    await change(directory, damage(own));
    const { node } = await open(directory);
    const tries = await Promise.allSettled([pay(node), node.freeze()]);
    for (const each of tries)
      expect(each).toMatchObject({ reason: { message: expect.stringContaining(own) } });
    expect(node.knowledge(TOPIC).count).toBe(before.exported.length);
    await node.stop();
  });

  it('is not shown, though the check has not reached it', async () => {
    const { directory, others } = await withPoint();
    await change(directory, damage(others));
    const { node } = await open(directory);
    expect(() => [...node.exported(TOPIC)]).toThrow(
      `${others} is in the index, but not in the store`,
    );
    await node.stop();
  });

  it('a command that meets it says what to do, and that helps', async () => {
    const { directory, own } = await withPoint();
    await change(directory, damage(own));
    const history = () => inProcess('history', 'alice', 'data', directory);
    expect((await history()).err).toMatch(/Type the command again/);
    expect(await history()).toMatchObject({
      code: 0,
      err: expect.stringContaining('records_missing'),
    });
  });

  it('verify says that records are missing', async () => {
    const { directory, others } = await withPoint();
    await change(directory, damage(others));
    const { code, out } = await inProcess('verify', 'json', 'data', directory);
    expect([code, JSON.parse(out)]).toMatchObject([1, { status: 'records_missing' }]);
  });
});

describe('other programs', () => {
  it('the released one signs next to a point, and the point still serves', async () => {
    const { directory, before } = await withPoint();
    const paid = await inProcessOf(await releasedCommands())(
      'pay',
      'bob',
      '0.01',
      'data',
      directory,
    );
    expect(paid).toMatchObject({ code: 0 });
    const { node, read } = await open(directory);
    expect([read, node.knowledge(TOPIC).count]).toEqual([2, before.exported.length + 1]);
    expect(await node.check()).toBe(true);
    await node.stop();
  });

  it('a backup has no point', async () => {
    const { directory } = await withPoint();
    const text = await withStore(directory, async (store) => {
      let lines = '';
      for await (const piece of storeLines(store)) lines += piece.toString();
      return lines;
    });
    expect(text).toContain('["record/');
    expect(text).not.toContain('["point');
  });

  it('version 1 of the point is written as in its sample, and read from it', async () => {
    const [first, second] = [1, 2].map(() => join(releasedHomes(version), 'alice')) as [
      string,
      string,
    ];
    const { node } = await open(first);
    const before = shown(node);
    await node.start('127.0.0.1:0', []);
    await node.stop();
    const sample = JSON.parse(readFileSync(SAMPLE, 'utf8')) as { [key: string]: string };
    // If this differs, raise POINT_VERSION in point.ts, add a sample, and keep the rest of this test.
    expect(await pointIn(first)).toEqual(sample);

    await change(second, () => Object.entries(sample).map(([key, value]) => ({ key, value })));
    const resumed = await open(second);
    expect([resumed.read, shown(resumed.node)]).toEqual([0, before]);
    await resumed.node.stop();
  });
});
