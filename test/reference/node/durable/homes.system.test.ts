/**
 * Homes that were damaged, copied or put back: what was acknowledged and is gone is told and comes back, and
 * no number is signed twice.
 */
import { describe, expect, it } from 'vitest';
import type { Write } from '#contracts/host.ts';
import type { Json } from '#contracts/identifiers.ts';
import type { Node, NodeEvent } from '#contracts/node.ts';
import { readSettings } from '#reference/config.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { noteWithKey } from '#reference/node/durable/acknowledging.ts';
import { createNode } from '#reference/node/node.ts';
import { runMethod } from '#reference/operations/methods.ts';
import { commandLines } from '#reference/operations/shared/command-lines.ts';
import { CURRENCY, TOPIC, type Cluster, type NodePlace } from '#reference/sim/cluster.ts';
import { createDisk } from '#reference/sim/disk.ts';
import { createSimulatedHost } from '#reference/sim/host.ts';
import { createNotes } from '#reference/sim/notes.ts';
import {
  allAgree,
  answerOf,
  createNumbering,
  nodeOf,
  problemsOf,
  recordsOf,
  run,
  runUntil,
  startCluster,
} from '#test/support/clusters.ts';

type Places = [NodePlace, NodePlace, NodePlace];

/** What became of a payment: `paid`, or the status of the refusal. */
const pay = async (cluster: Cluster, from: Node, to: NodePlace, amount = 10n): Promise<string> => {
  let became: string | undefined;
  void from
    .pay({ currency: CURRENCY, to: to.did, amount })
    .then((outcome) => (became = outcome.ok ? 'paid' : outcome.status));
  await runUntil(cluster, () => became !== undefined);
  return became!;
};

/** Three nodes that paid each other twelve times, Ann first. */
const lived = async (seed: string) => {
  const cluster = await startCluster(seed, 3);
  const numbering = createNumbering();
  for (const place of cluster.places) numbering.watch(place.node);
  await run(cluster, 2_000);
  for (let payment = 0; payment < 12; payment++) {
    const [from, to] = [payment % 3, (payment + 1) % 3].map((index) => cluster.places[index]!);
    expect(await pay(cluster, nodeOf(from), to!)).toBe('paid');
    await run(cluster, 100);
  }
  await runUntil(cluster, () => allAgree(cluster));
  const [ann, ben, cem] = cluster.places as unknown as Places;
  const alone = () => cluster.network.partition([ann.address], [ben.address, cem.address]);
  const restart = async (): Promise<void> => {
    cluster.crash(ann.index);
    await cluster.start(ann.index);
    numbering.watch(ann.node);
  };
  return { cluster, ann, ben, cem, alone, restart, numbering };
};

/** Changes what lies on the disk of a place that is down. */
const change = async (cluster: Cluster, { disk }: NodePlace, writes: readonly Write[]) => {
  disk.open().commit(writes, () => undefined);
  await run(cluster, 100);
  disk.crash();
};

/** The commits that took the records of these arrivals, as a damaged log loses them. */
const commitsOf = ({ disk }: NodePlace, isLost: (arrival: number) => boolean): Write[] =>
  [...disk.copy()]
    .filter(([key]) => key.startsWith('arrival/') && isLost(Number(key.slice(8))))
    .flatMap(([key, id]) => [
      { key, value: undefined },
      { key: `record/${id}`, value: undefined },
    ]);

describe('a store that has lost', () => {
  const losses: { readonly [what: string]: (arrival: number) => boolean } = {
    'its end': (arrival) => arrival >= 7,
    'its middle': (arrival) => arrival >= 4 && arrival < 7,
    'its beginning': (arrival) => arrival < 2,
    everything: () => true,
  };
  it.each(Object.entries(losses))('%s says so until peers brought it back', async (_, isLost) => {
    const { cluster, ann, ben, alone, restart, numbering } = await lived('loss');
    const before = recordsOf(ann);
    cluster.crash(ann.index);
    await change(cluster, ann, commitsOf(ann, isLost));
    const heal = alone();
    await restart();
    const { loss } = nodeOf(ann).home();
    const held = recordsOf(ann).length;
    expect(loss?.records).toBe(before.length - held);
    expect(held).toBeLessThan(before.length);
    // The own chain ends with arrival 9: without it nothing is signed.
    const isEndHeld = recordsOf(ann).some(
      ({ author, sequence }) => author === ann.did && sequence === 4,
    );
    expect(await pay(cluster, nodeOf(ann), ben)).toBe(isEndHeld ? 'paid' : 'records_missing');
    // What is known of the loss outlives another start.
    await restart();
    expect(nodeOf(ann).home().loss?.records).toBe(loss?.records);
    heal();
    expect(await runUntil(cluster, () => nodeOf(ann).home().loss === undefined)).toBeDefined();
    expect(await pay(cluster, nodeOf(ann), ben)).toBe('paid');
    await runUntil(cluster, () => allAgree(cluster));
    expect(numbering.doubled()).toEqual([]);
    // What had lost its ancestors stands behind them now.
    await restart();
    expect([nodeOf(ann).home().loss, problemsOf(ann)]).toEqual([undefined, []]);
    expect(recordsOf(ann)).toHaveLength(recordsOf(ben).length);
  });

  it('one character of a record drops that record and takes the genuine one', async () => {
    const { cluster, ann, restart, numbering } = await lived('changed');
    cluster.crash(ann.index);
    const [key, text] = [...ann.disk.copy()].find(([each]) => each.startsWith('record/'))!;
    await change(cluster, ann, [{ key, value: text.replace('"credit":"10"', '"credit":"90"') }]);
    await restart();
    expect(nodeOf(ann).home().loss?.records).toBeGreaterThan(0);
    expect(await runUntil(cluster, () => nodeOf(ann).home().loss === undefined)).toBeDefined();
    await restart();
    expect(problemsOf(ann)).toEqual([]);
    expect(numbering.doubled()).toEqual([]);
  });

  it('what nobody has goes on when its owner says so', async () => {
    const { cluster, ann, ben, alone, restart } = await lived('claimed');
    const heal = alone();
    expect(await pay(cluster, nodeOf(ann), ben)).toBe('paid');
    cluster.crash(ann.index);
    await change(
      cluster,
      ann,
      commitsOf(ann, (arrival) => arrival >= 12),
    );
    heal();
    await restart();
    await run(cluster, 30_000);
    expect(await pay(cluster, nodeOf(ann), ben)).toBe('records_missing');
    await answerOf(cluster, nodeOf(ann).claim());
    expect(nodeOf(ann).home()).toEqual({ loss: undefined, objection: undefined });
    expect(await pay(cluster, nodeOf(ann), ben)).toBe('paid');
    await restart();
    expect(nodeOf(ann).home()).toEqual({ loss: undefined, objection: undefined });
  });

  it('its last record alone opens again after its owner said so', async () => {
    const { cluster, ann, alone, restart } = await lived('last');
    cluster.crash(ann.index);
    const [, id] = [...ann.disk.copy()].findLast(([key]) => key.startsWith('arrival/'))!;
    await change(cluster, ann, [{ key: `record/${id}`, value: undefined }]);
    alone();
    await restart();
    await answerOf(cluster, nodeOf(ann).claim());
    await restart();
    expect(nodeOf(ann).home()).toEqual({ loss: undefined, objection: undefined });
    expect(problemsOf(ann)).toEqual([]);
  });
});

describe('a home that was put back from a backup', () => {
  const restored = async (seed: string) => {
    const world = await lived(seed);
    const { cluster, ann, ben } = world;
    const backup = { disk: ann.disk.copy(), notes: ann.notes.copy() };
    for (let payment = 0; payment < 3; payment++) {
      expect(await pay(cluster, nodeOf(ann), ben)).toBe('paid');
    }
    await runUntil(cluster, () => allAgree(cluster));
    cluster.crash(ann.index);
    ann.disk.restore(backup.disk);
    ann.notes.restore(backup.notes);
    return world;
  };

  /** Ann is alone until `heal`: she signs nothing before, also after a restart, and no number twice. */
  const signsOnceLinked = async (
    { cluster, ann, ben, restart, numbering }: Awaited<ReturnType<typeof lived>>,
    heal: () => void,
  ) => {
    expect(await pay(cluster, nodeOf(ann), ben)).toBe('home_copied');
    await restart();
    expect(await pay(cluster, nodeOf(ann), ben)).toBe('home_copied');
    heal();
    await runUntil(cluster, () => nodeOf(ann).peers().length > 0);
    expect(await pay(cluster, nodeOf(ann), ben)).toBe('paid');
    await runUntil(cluster, () => allAgree(cluster));
    expect(numbering.doubled()).toEqual([]);
  };

  it('signs nothing alone, and nothing twice once it is linked', async () => {
    const world = await restored('restored');
    const { cluster, ann, ben, alone, restart } = world;
    const heal = alone();
    await restart();
    await signsOnceLinked(world, heal);
    expect(recordsOf(ben)).toHaveLength(16);
    // The question is settled for good once every topic is.
    expect(await runUntil(cluster, () => nodeOf(ann).home().objection === undefined)).toBeDefined();
    alone();
    await restart();
    expect(await pay(cluster, nodeOf(ann), ben)).toBe('paid');
  });

  it('pays a line of a list once, though a peer brings the payment back or two terminals pay it', async () => {
    const { cluster, ann, ben, restart } = await restored('one list');
    await restart();
    // In the moment of the first link, no peer has sent anything yet.
    while (nodeOf(ann).peers().length === 0) await run(cluster, 1);
    // Ann has paid Ben seven times, and the backup has four of these.
    const answers = [7, 8, 8].map((nth) =>
      runMethod(nodeOf(ann), 'ledger.pay', { to: ben.did, amount: '0.1', once: { since: 0, nth } }),
    );
    expect(await answerOf(cluster, Promise.all(answers))).toMatchObject([
      { status: 'paid_already' },
      { ok: true },
      { status: 'paid_already' },
    ]);
  });

  it('from the key and an old export asks too', async () => {
    const world = await lived('key and export');
    const { cluster, ann, ben, alone, restart } = world;
    const exported = recordsOf(ann) as unknown as Json[];
    expect(await pay(cluster, nodeOf(ann), ben)).toBe('paid');
    await runUntil(cluster, () => allAgree(cluster));
    cluster.crash(ann.index);
    ann.disk.restore(new Map());
    ann.notes.restore(undefined);
    const heal = alone();
    await restart();
    await answerOf(cluster, nodeOf(ann).imported(TOPIC, exported));
    await signsOnceLinked(world, heal);
    expect(recordsOf(ben)).toHaveLength(14);
  });

  it('from the key of a steward alone asks too', async () => {
    const world = await lived('key alone');
    const { cluster, ann, ben, alone, restart } = world;
    cluster.crash(ann.index);
    ann.disk.restore(new Map());
    ann.notes.open().write(noteWithKey(undefined, null), () => undefined);
    const heal = alone();
    await restart();
    await signsOnceLinked(world, heal);
    expect(recordsOf(ben)).toHaveLength(13);
    await runUntil(cluster, () => nodeOf(ann).home().objection === undefined);
    expect(ann.notes.copy()).toMatchObject({ key: ann.did });
  });

  it('before it had signed anything asks too', async () => {
    const cluster = await startCluster('fresh', 3);
    await run(cluster, 2_000);
    const [ann, ben] = cluster.places as unknown as Places;
    expect(await pay(cluster, nodeOf(ben), ann)).toBe('paid');
    await runUntil(cluster, () => allAgree(cluster));
    const backup = { disk: ann.disk.copy(), notes: ann.notes.copy() };
    expect(await pay(cluster, nodeOf(ann), ben)).toBe('paid');
    await runUntil(cluster, () => allAgree(cluster));
    cluster.crash(ann.index);
    ann.disk.restore(backup.disk);
    ann.notes.restore(backup.notes);
    await cluster.start(ann.index);
    await runUntil(cluster, () => nodeOf(ann).peers().length > 0);
    expect(await pay(cluster, nodeOf(ann), ben)).toBe('paid');
    await runUntil(cluster, () => allAgree(cluster));
    expect(
      nodeOf(ben)
        .topics()
        .flatMap(({ forked }) => forked),
    ).toEqual([]);
  });
});

describe('two homes with one key', () => {
  /** A copy of a running home, on another machine. */
  const copyOf = async (cluster: Cluster, place: NodePlace, address: string): Promise<Node> => {
    const { scheduler, random, network, cooperative } = cluster;
    const disk = createDisk({ scheduler, random: random.fork('copy') });
    disk.restore(place.disk.copy());
    const notes = createNotes();
    notes.restore(place.notes.copy());
    const node = await createNode({
      host: createSimulatedHost({
        scheduler,
        random: random.fork('copy host'),
        store: disk.open(),
        transport: network.transport(address, place.did),
      }),
      notes: notes.open(),
      network: cooperative,
      signer: place.signer,
      layers: referenceLayers,
      settings: readSettings(),
      commandLines,
    });
    const [, ben, cem] = cluster.places as unknown as Places;
    await node.start(address, [ben, cem]);
    return node;
  };

  it('that live at one time: one stops before they sign one number', async () => {
    const { cluster, ann, ben, numbering } = await lived('twins');
    const copy = await copyOf(cluster, ann, '10.0.0.99:7000');
    numbering.watch(copy);
    const told: NodeEvent[] = [];
    nodeOf(ann).watch((event) => void (event.event === 'signing' && told.push(event)));
    await run(cluster, 5_000);
    expect(await pay(cluster, copy, ben)).toBe('paid');
    await runUntil(cluster, () => nodeOf(ann).home().objection !== undefined);
    expect(told).toMatchObject([{ event: 'signing', status: 'key_elsewhere' }]);
    expect(await pay(cluster, nodeOf(ann), ben)).toBe('key_elsewhere');
    expect(await pay(cluster, copy, ben)).toBe('paid');
    await run(cluster, 10_000);
    expect(numbering.doubled()).toEqual([]);
    // The owner chooses: whoever goes on holds what the other one signed.
    void copy.stop();
    await run(cluster, 1_000);
    await answerOf(cluster, nodeOf(ann).claim());
    await runUntil(cluster, () => recordsOf(ann).length === recordsOf(ben).length);
    expect(await pay(cluster, nodeOf(ann), ben)).toBe('paid');
    await runUntil(cluster, () => allAgree(cluster));
    expect(
      nodeOf(ben)
        .topics()
        .flatMap(({ forked }) => forked),
    ).toEqual([]);
  });

  it('that meet on a link stop both, until the owner chooses one; a node that meets itself goes on', async () => {
    const { cluster, ann, ben, cem } = await lived('met');
    nodeOf(cem).meet({ address: cem.address, did: undefined });
    const copy = await copyOf(cluster, ann, '10.0.0.99:7000');
    copy.meet({ address: ann.address, did: ann.did });
    const isStopped = (node: Node): boolean => node.home().objection?.status === 'key_elsewhere';
    expect(await runUntil(cluster, () => [copy, nodeOf(ann)].every(isStopped))).toBeDefined();
    expect(nodeOf(cem).home().objection).toBeUndefined();
    await answerOf(cluster, nodeOf(ann).claim());
    await run(cluster, 10_000);
    expect([copy, nodeOf(ann)].map(isStopped)).toEqual([true, false]);
    expect(await pay(cluster, nodeOf(ann), ben)).toBe('paid');
    expect(await pay(cluster, copy, ben)).toBe('key_elsewhere');
  });
});
