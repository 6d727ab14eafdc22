/** The data of the live page: the overview of simulated nodes, and `POST /overview` of a real one. */
import { join } from 'node:path';
import { build } from 'esbuild';
import { afterAll, describe, expect, it } from 'vitest';
import type { Json } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { asJson } from '#contracts/records.ts';
import { homeAt } from '#reference/daemon/home/home.ts';
import { readControl, sceneOf } from '#reference/daemon/serving/client.ts';
import { createScenes } from '#reference/daemon/serving/scenes.ts';
import { NO_TRAFFIC, withMessage } from '#reference/node/peers/traffic.ts';
import { createOverview, LOST_MS } from '#reference/operations/overview/overview.ts';
import { journal } from '#reference/operations/payments/history.ts';
import { createSigner } from '#reference/layers/records/signer.ts';
import { noteOf } from '#reference/operations/shared/phrases.ts';
import { CURRENCY, TOPIC } from '#reference/sim/cluster.ts';
import { answerOf, recordsOf, run, runUntil } from '#test/support/clusters.ts';
import { cleanUp, inProcess, ROOT, start, temporary, until } from '#test/support/command.ts';
import { lines } from '#test/support/histories.ts';
import { networkOf } from '#reference/node/genesis.ts';
import { foundCooperative } from '#test/support/cooperative.ts';
import { openNode } from '#test/support/rig.ts';
import { write } from '#test/support/village.ts';
import { village } from './overview-village.ts';

afterAll(cleanUp);

const YEAR_MS = 365 * 86_400_000;
const didOf = (number: number) => createSigner(new Uint8Array(32).fill(number)).did;

/** The payments as `history all` has them. */
const historyOf = (node: Node) => {
  const answer = journal(node, { everybody: true });
  if (!answer.ok) throw new Error(answer.reason);
  const items = answer.value.entries.toReversed().map((entry) => ({
    id: entry.id,
    entry: entry.kind === 'ruling' ? undefined : `${entry.author}#${entry.sequence}`,
    from: entry.from,
    to: entry.to,
    amount: entry.amount,
    atMs: entry.estimate ?? entry.timestamp,
    memo: entry.memo ?? undefined,
    counts: entry.status === 'accepted' && entry.standing === 'stands',
    isFinal: entry.settled,
    note: noteOf({ ...entry, unconfirmed: false }) || undefined,
    isUnconfirmed: entry.unconfirmed || undefined,
  }));
  return { items: items.slice(0, 100), count: items.length };
};

describe('payments', () => {
  it('agree with the history after a dispute, a refund, a ruling, a checkpoint and a fork', async () => {
    const { nodes, of, done, pay, fork } = await village();
    const [ann, ben, cleo] = nodes;
    const notes = () => {
      expect(of(ann).payments).toEqual(historyOf(ann));
      return of(ann).payments.items.map(({ note }) => note);
    };
    const decide = async (decision: Parameters<Node['council']['propose']>[0]) => {
      const id = await done(ann.council.propose(decision));
      if (ann.council.view().open.length > 0) await done(ann.council.vote(id));
    };
    const first = await pay(ben, ann, { memo: 'bread' });
    expect(notes()).toEqual([undefined]);
    const dispute = await done(ben.dispute(TOPIC, first, 'stale'));
    expect(notes()).toEqual(['disputed']);
    await pay(ann, ben, { refunds: first, amount: 4n });
    const accounts = lines(ann.did, ben.did, 6);
    await decide({ kind: 'ruling', topic: TOPIC, dispute, accounts, reason: 'the rest' });
    expect(notes()).toEqual([
      'decided by the stewards',
      `gives back ${first.slice(0, 8)}`,
      undefined,
    ]);
    await decide(await done(Promise.resolve(ann.council.checkpoint([]))));
    expect(of(ann).payments.items.map(({ isFinal }) => isFinal)).toEqual([true, true, true]);
    await pay(cleo, ben);
    expect(notes()[0]).toBeUndefined();
    await fork(2);
    expect(notes()).toContain('does not count: cleo signed two entries with the same number');
    expect(of(ann)).toMatchObject({ sum: '0.00', clock: { ann: 1, ben: 2, cleo: 1 } });
    expect(of(ann).fingerprint).toBe(of(ben).fingerprint);
  });

  it('are the newest 100, also across a partition, and are found without reading the others', async () => {
    const { cluster, nodes, pay } = await village();
    const [ann, ben, cleo] = nodes;
    cleo.cut([ann.did, ben.did]);
    for (let count = 0; count < 160; count += 1) {
      cluster.pay(count % 2, 2, 1n);
      await run(cluster, 100);
    }
    cluster.pay(2, 0, 1n);
    cleo.heal();
    await pay(ann, ben);
    const read = new Set<string>();
    const judged: Node['judged'] = (id) => (read.add(id), ann.judged(id));
    const { payments } = createOverview({ ...ann, judged }).of({});
    expect(payments).toEqual(historyOf(ann));
    expect(payments.count).toBe(162);
    expect(payments.items.map(({ entry }) => entry)).toContain('cleo#1');
    expect(read.size).toBeLessThan(120);
  });

  it('with a date in the future do not stay on top', async () => {
    const { cluster, nodes, of, pay } = await village();
    const [ann, ben, cleo] = nodes;
    await pay(ann, ben);
    cleo.cut([ann.did, ben.did]);
    await run(cluster, 1_000);
    cluster.crash(2);
    cluster.setClock(2, YEAR_MS);
    cluster.crash(1);
    ann.cut([cleo.did]);
    await cluster.start(2);
    for (const _ of [1, 2]) {
      cluster.pay(2, 0, 1n);
      await run(cluster, 1_000);
    }
    cluster.pay(0, 1, 1n);
    await answerOf(cluster, ann.imported(TOPIC, recordsOf(cluster.places[2]!).map(asJson)));
    const { payments } = of(ann);
    expect(payments).toEqual(historyOf(ann));
    expect(payments.items.map(({ entry, note }) => [entry, note])).toEqual([
      ['ann#2', undefined],
      ['cleo#2', 'date estimated'],
      ['cleo#1', 'date estimated'],
      ['ann#1', undefined],
    ]);
  });
});

it('lists 200 people with the own member, finds the others, and shortens long texts', async () => {
  const { nodes, of, done } = await village();
  const cleo = nodes[2];
  const payees = Array.from({ length: 210 }, (_, index) => ({ account: didOf(index), debit: '1' }));
  for (let first = 0; first < payees.length; first += 30) {
    const accounts = [...payees.slice(first, first + 30), { account: cleo.did, credit: '30' }];
    await done(cleo.enter(CURRENCY, { accounts, memo: `\u202e${'x'.repeat(600)}` }));
  }
  const { people, peopleCount, payments } = of(cleo);
  expect([people.items.length, people.count, peopleCount]).toEqual([200, 213, 213]);
  expect(people.items.at(-1)).toMatchObject({ name: 'cleo', did: cleo.did, balance: '-2.10' });
  expect(payments.items[0]!.memo).toBe(`?${'x'.repeat(496)}...`);
  expect(of(cleo, { find: didOf(7).toUpperCase(), currency: 'none' })).toMatchObject({
    currency: CURRENCY,
    people: { items: [{ did: didOf(7), balance: '+0.01' }], count: 1 },
    peopleCount: 213,
  });
});

describe('links', () => {
  it('count the records of ledgers, from 0 each time they open', async () => {
    const { cluster, nodes, of, done, pay } = await village();
    const [ann, ben] = nodes;
    const first = (node: Node) => of(node).links.items[0]!;
    const none = { sent: { count: 0 }, received: { count: 0 } };
    await done(ann.attest(ben.did, 0.5, 1));
    expect(first(ann)).toEqual({ name: 'ben', state: 'open', ...none });
    await pay(ann, ben);
    expect(first(ann).sent).toEqual({ count: 1, last: 'ann#1' });
    expect(first(ben).received).toEqual({ count: 1, last: 'ann#1' });
    ann.cut([ben.did]);
    expect(of(ann).links).toMatchObject({ items: [{ state: 'cut', ...none }, {}], count: 2 });
    await run(cluster, 1_000);
    expect(first(ben)).toEqual({ name: 'ann', state: 'lost', ...none });
    ann.heal();
    await runUntil(cluster, () => ben.peers().length === 2);
    expect(of(ben).links.count).toBe(2);
    expect(first(ben)).toEqual({ name: 'ann', state: 'open', ...none });
  });

  it('do not count a claim without an author and a sequence', () => {
    const author = didOf(1);
    const wrong: Json[] = [
      null,
      7,
      [],
      { author },
      { author: '<b>', sequence: 1 },
      { author, sequence: 0.5 },
    ];
    const records = [{ author, sequence: 3 }, ...wrong];
    expect(
      withMessage(NO_TRAFFIC, { type: 'response', topic: TOPIC, records, missing: [] }),
    ).toEqual({ count: 1, last: { author, sequence: 3 } });
  });
});

describe('attention', () => {
  it('has one notice about the links, and forgets a lost link', async () => {
    const { cluster, nodes, notices } = await village();
    const [ann, ben, cleo] = nodes;
    expect(notices(ann)).toEqual([]);
    ann.cut([ben.did, cleo.did]);
    await run(cluster, 1_000);
    expect(notices(ann)).toEqual([
      'This node is cut off from ben and cleo. Payments stay on this node until a link opens. [fault heal]',
    ]);
    expect(notices(ben)).toEqual([
      'This node has lost its link to ann. Its other links are open. [peers]',
    ]);
    cluster.crash(0);
    await run(cluster, LOST_MS + 10_000, 10_000);
    expect(notices(ben)).toEqual([]);
    cleo.cut([ben.did]);
    await run(cluster, 1_000);
    expect(notices(ben)).toEqual([
      'This node has no link to another node. Payments stay on this node until a link opens. [peers]',
    ]);
  });

  it('reports a dispute to its parties and the stewards, and a proposal to those who must vote', async () => {
    const { nodes, done, pay, notices } = await village({ stewards: 2 });
    const [ann, ben, cleo] = nodes;
    const dispute = await done(ben.dispute(TOPIC, await pay(ben, ann), 'stale'));
    expect(notices(cleo)).toEqual([]);
    await done(cleo.dispute(TOPIC, await pay(cleo, ben), 'late'));
    expect(notices(cleo)).toEqual([
      expect.stringMatching(/^cleo disputed 1 payment of your account\. .*\[disputes]$/),
    ]);
    const accounts = lines(ann.did, ben.did, 1);
    await done(
      ben.council.propose({ kind: 'ruling', topic: TOPIC, dispute, accounts, reason: 'no' }),
    );
    expect(notices(ann)).toEqual([
      expect.stringMatching(/^ben and cleo disputed 2 payments\. /),
      expect.stringMatching(
        /^A proposal of ben waits for your vote as a steward: ben \+0\.01, .*\[council status]$/,
      ),
    ]);
    expect(notices(cleo)).toHaveLength(1);
  });

  it('reports a fork once, until the stewards decide it', async () => {
    const { nodes, done, pay, fork, notices } = await village();
    const [ann, ben, cleo] = nodes;
    await pay(cleo, ben);
    const twin = await fork(2);
    expect(notices(ben)).toEqual([
      expect.stringMatching(/^cleo signed two entries .*\[ledger conflicts]$/),
    ]);
    expect(notices(cleo)[0]).toMatch(/^This node signs nothing.*\[status]$/);
    const id = await done(
      ann.council.propose(await done(Promise.resolve(ann.council.checkpoint([twin])))),
    );
    if (ann.council.view().open.length > 0) await done(ann.council.vote(id));
    expect(notices(ben)).toEqual(['This node has put 1 record in quarantine. [quarantine list]']);
  });

  it('names the currency of a fork', async () => {
    const founded = foundCooperative(2);
    const { genesis } = founded.network;
    const currencies = [...genesis.currencies, { name: 'eur', decimals: 2 }];
    const network = networkOf({ ...genesis, currencies }, founded.content);
    const cooperative = { ...founded, network };
    const { node, store } = await openNode({ cooperative, member: 0, folder: temporary() });
    const twins = ['one', 'two'].map((memo) =>
      write(founded.members[1]!.signer, { topic: 'ledger:eur', network: network.id, memo }),
    );
    await node.imported('ledger:eur', twins.map(asJson));
    expect(createOverview(node).of({}).attention[0]).toEqual({
      text: expect.stringContaining('later payments in eur do not count'),
      command: 'npm run node ledger conflicts',
    });
    await node.stop();
    await store.close();
  });

  it('reports a wrong clock and a foreign node', async () => {
    const { cluster, nodes, notices } = await village();
    cluster.setClock(0, 3 * YEAR_MS);
    await runUntil(cluster, () => nodes[0].clock().isSure);
    nodes[0].unlike(didOf(1), '127.0.0.1:1');
    expect(notices(nodes[0])).toEqual([
      'The clock of this computer is 3 years ahead of those of 2 peers: set it. [undefined]',
      expect.stringMatching(/^1 node nearby uses another network .*\[peers]$/),
    ]);
  });
});

it('keeps the newest 100 events as sentences, and has the tables of the details', async () => {
  const { nodes, pay } = await village();
  const [ann, ben] = nodes;
  const scenes = createScenes(ann, '');
  await pay(ben, ann);
  for (let count = 1; count <= 10_000; count += 1)
    ann.searching({ places: [`place ${count}`], reason: undefined });
  const tables = (await scenes.of({ details: true })).nodes[0]!.details!;
  const rows = Object.fromEntries(tables.map(({ title, rows }) => [title, rows.items]));
  expect(rows['This node']).toContainEqual(['network id', ann.network.id]);
  expect(rows['Links']!.map((row) => [row[0], row[4]])).toContainEqual(['ben', ben.did]);
  expect(rows['Topics']!.map((row) => row.slice(0, 2))).toContainEqual([TOPIC, '1']);
  expect(rows['Last merge']).toContainEqual(['accepted', '1']);
  expect(rows['Latest events']).toHaveLength(100);
  expect(rows['Latest events']![0]![1]).toBe('looks for peers by mDNS, from place 10000');
});

it('serves the holder of the token, with commands that run as printed', async () => {
  const directory = join(temporary(), 'my home');
  await inProcess('init', 'network', 'x', 'name', 'me', 'currency', 'hours,eur', 'data', directory);
  start(['node', 'start', 'alone', 'data', directory]);
  const control = await until('the node', () => readControl(homeAt(directory).controlPath));
  const post = async (body: string, token = control.token) => {
    const headers = { authorization: `Bearer ${token}` };
    return (await fetch(`http://${control.address}/overview`, { method: 'POST', headers, body }))
      .status;
  };
  expect(await post('{}', 'wrong')).toBe(401);
  for (const body of ['', 'null', '{"find":1}', '{"more":true}'])
    expect(await post(body)).toBe(400);
  expect(await post(JSON.stringify({ find: 'x'.repeat(5_000) }))).toBe(413);

  // The only member of a cooperative misses no link.
  const alone = await sceneOf(control, {});
  expect(alone).toMatchObject({ canAct: false, nodes: [{ name: 'me', attention: [] }] });
  expect(alone.nodes[0]).not.toHaveProperty('details');

  await inProcess('fault', 'cut', didOf(1), 'data', directory);
  const { attention, commands } = (await sceneOf(control, {})).nodes[0]!;
  // These are the commands of the other notices.
  const others = [
    'status',
    'peers',
    'disputes',
    'council status',
    'ledger conflicts',
    'ledger conflicts currency eur',
    'quarantine list',
  ];
  const data = ` data "${directory}"`;
  const inEuros = Object.values((await sceneOf(control, { currency: 'eur' })).nodes[0]!.commands!);
  expect(inEuros.join()).toMatch(/balances eur .*history all currency eur /);
  const printed = [attention[0]!.command!, commands!.people, commands!.payments, ...inEuros];
  for (const command of [...printed, ...others.map((words) => `npm run node ${words}${data}`)]) {
    expect(command.slice(-data.length)).toBe(data);
    const words = command.slice('npm run node '.length, -data.length).split(' ');
    expect(await inProcess(...words, 'data', directory)).toMatchObject({ code: 0, err: '' });
  }
  expect((await sceneOf(control, {})).nodes[0]!.attention).toEqual([]);
});

it('imports nothing that a browser lacks', async () => {
  const { metafile, outputFiles } = await build({
    absWorkingDir: ROOT,
    entryPoints: ['reference/operations/overview/overview.ts'],
    bundle: true,
    write: false,
    metafile: true,
    platform: 'browser',
    logLevel: 'silent',
  });
  expect(
    Object.keys(metafile.inputs).filter((path) => /\/start\/|node_modules/.test(path)),
  ).toEqual([]);
  expect(outputFiles[0]!.text).not.toMatch(/\bprocess\./);
});
