/** What topics that forget remember over a stop: as much as before it, no more than they may, and never at the price of the start. */
import { beforeEach, describe, expect, it } from 'vitest';
import type { DurableStore, Host } from '#contracts/host.ts';
import type { Topic } from '#contracts/identifiers.ts';
import type { NoteBody } from '#contracts/records.ts';
import type { CoordinationState } from '#contracts/snapshot.ts';
import { GRACE_MS } from '#reference/layers/gossip/retention/window.ts';
import type { Cluster, ClusterOptions, NodePlace } from '#reference/sim/cluster.ts';
import type { LogLine } from '#reference/sim/host.ts';
import { nodeOf, run, runUntil, startCluster } from '#test/support/clusters.ts';

const GARDEN: Topic = 'garden:plans';
const DAY_MS = 86_400_000;

let logged: LogLine[] = [];
beforeEach(() => (logged = []));

const warnings = (): readonly string[] =>
  logged.filter(({ level }) => level === 'warn').map(({ event }) => event);

const begin = async (
  seed: string,
  nodes: number,
  recordsMax = 100,
  hostOf: ClusterOptions['hostOf'] = (_index, host) => host,
): Promise<Cluster> => {
  const log = (_node: string, line: LogLine) => logged.push(line);
  const cluster = await startCluster(seed, nodes, { log, hostOf });
  for (const place of cluster.places) open(place, recordsMax);
  await run(cluster, 1_000);
  return cluster;
};

const open = (place: NodePlace | undefined, recordsMax: number): void => {
  const retention = { recordsMax, ageMsMax: 365 * DAY_MS };
  nodeOf(place).open({ topic: GARDEN, access: { access: 'Public' }, scope: 'network', retention });
};

const say = async (cluster: Cluster, place: NodePlace | undefined, ...texts: string[]) => {
  for (const text of texts) {
    void nodeOf(place).publish(GARDEN, text);
    await runUntil(cluster, () => textsOf(place).includes(text));
  }
  await run(cluster, 500);
};

const textsOf = (place: NodePlace | undefined): readonly string[] =>
  nodeOf(place)
    .said(GARDEN)
    .map(({ body }) => (body as NoteBody).text);

/** Stops everybody; what each remembers of its topics, if it is to be handed to the next start. */
const stop = (cluster: Cluster): readonly CoordinationState[] => {
  const kept = cluster.places.map((place) => nodeOf(place).coordination());
  for (const { index } of cluster.places) cluster.crash(index);
  return kept;
};

const keysOf = (place: NodePlace | undefined, prefix: string): readonly string[] =>
  [...place!.disk.copy().keys()].filter((key) => key.startsWith(prefix));

/** All that a node answers of the topic. */
const answersOf = (place: NodePlace | undefined) => {
  const node = nodeOf(place);
  const { clock, tips, heads, ordered } = node.knowledge(GARDEN);
  return {
    view: node.topics().find(({ topic }) => topic === GARDEN),
    said: node.said(GARDEN),
    knowledge: [clock(), tips(), heads(), ordered()],
  };
};

describe('what was said', () => {
  it('is there when everybody has stopped once, and each answers as before, though much has left', async () => {
    const cluster = await begin('everybody', 3, 7);
    const { places, random } = cluster;
    for (let count = 0; count < 30; count++) await say(cluster, random.pick(places), `${count}`);
    const before = places.map(answersOf);
    expect(before.map(({ said }) => said.length)).toEqual([7, 7, 7]);
    const kept = stop(cluster);
    for (const { index } of places) await cluster.start(index, kept[index]);
    expect(places.map(answersOf)).toEqual(before);
    // What is stored is what is held, and a mark of each author.
    for (const place of places) {
      expect([keysOf(place, 'said/').length, keysOf(place, 'left/').length]).toEqual([7, 3]);
    }
    await say(cluster, places[0], 'and on');
    const heard = await runUntil(cluster, () => textsOf(places[2]).includes('and on'), 10_000);
    expect(heard).toBeDefined();
    expect(logged.filter(({ event }) => event === 'remembered_damaged')).toEqual([]);
  });

  it('leaves when it is too old, though the node was off by then', async () => {
    const cluster = await begin('old', 1);
    const [ann] = cluster.places;
    await say(cluster, ann, 'beans');
    const [kept] = stop(cluster);
    cluster.runFor(366 * DAY_MS);
    await cluster.start(0, kept);
    await run(cluster, GRACE_MS - 10_000, 60_000);
    expect([textsOf(ann), warnings()]).toEqual([['beans'], ['records_overdue']]);
    await run(cluster, 20_000);
    expect([textsOf(ann), keysOf(ann, 'said/')]).toEqual([[], []]);
    expect(warnings()).toEqual(['records_overdue', 'records_expired']);
    await say(cluster, ann, 'peas');
    expect(nodeOf(ann).said(GARDEN)).toMatchObject([{ sequence: 2 }]);
  });

  it('stays if the clock jumps ahead and is set right after the warning, each time', async () => {
    const cluster = await begin('jump', 1);
    const [ann] = cluster.places;
    await say(cluster, ann, 'beans');
    for (const text of ['peas', 'leeks']) {
      cluster.setClock(0, 400 * DAY_MS);
      await say(cluster, ann, text);
      await run(cluster, GRACE_MS - 60_000, 60_000);
      cluster.setClock(0, 0);
      await run(cluster, 120_000, 60_000);
    }
    expect(textsOf(ann)).toEqual(['beans', 'peas', 'leeks']);
    expect(warnings()).toEqual(['records_overdue', 'records_overdue']);
  });

  it('stays over a restart, though a later note came while the clock was ahead', async () => {
    const cluster = await begin('refused', 2);
    const [ann, ben] = cluster.places;
    await say(cluster, ben, 'beans');
    cluster.setClock(0, 400 * DAY_MS);
    await say(cluster, ben, 'peas');
    const [kept] = stop(cluster);
    cluster.setClock(0, 0);
    await cluster.start(0, kept);
    expect(textsOf(ann)).toContain('beans');
  });

  it('leaves without a warning when it comes of age on a running node', async () => {
    const cluster = await begin('on time', 1);
    const [ann] = cluster.places;
    await say(cluster, ann, 'beans');
    cluster.setClock(0, 365 * DAY_MS - 10_000);
    await run(cluster, 20_000);
    expect([textsOf(ann), warnings()]).toEqual([[], []]);
  });

  it('leaves where the topic remembers less from now on', async () => {
    const cluster = await begin('smaller', 1);
    const [ann] = cluster.places;
    await say(cluster, ann, '1', '2', '3', '4', '5');
    const [kept] = stop(cluster);
    const topics = kept!.topics.map((policy) => ({
      ...policy,
      ...(policy.retention && { retention: { ...policy.retention, recordsMax: 2 } }),
    }));
    await cluster.start(0, { ...kept!, topics });
    await run(cluster, 1_000);
    expect([textsOf(ann), keysOf(ann, 'said/').length]).toEqual([['4', '5'], 2]);
  });

  it('is deleted with the topic, and comes from peers where it is opened again', async () => {
    const cluster = await begin('closed', 2);
    const [ann, ben] = cluster.places;
    await say(cluster, ann, '1', '2', '3');
    nodeOf(ann).close(GARDEN);
    await run(cluster, 1_000);
    expect([keysOf(ann, 'said/'), keysOf(ann, 'left/')]).toEqual([[], []]);
    open(ann, 2);
    expect(textsOf(ann)).toEqual([]);
    await runUntil(cluster, () => textsOf(ann).length === 2);
    await say(cluster, ann, '4');
    await runUntil(cluster, () => textsOf(ben).length === 4);
    expect([textsOf(ann), textsOf(ben)]).toEqual([
      ['3', '4'],
      ['1', '2', '3', '4'],
    ]);
  });

  it('is there when the topic is opened again after its snapshot was lost', async () => {
    const cluster = await begin('no snapshot', 1);
    const [ann] = cluster.places;
    await say(cluster, ann, '1', '2');
    stop(cluster);
    await cluster.start(0);
    open(ann, 100);
    expect(textsOf(ann)).toEqual(['1', '2']);
  });
});

describe('damage to what was said', () => {
  it('never keeps a node from starting, though the disk does not give all', async () => {
    let isBroken = false;
    async function* load(store: DurableStore, prefix: string) {
      for await (const entry of store.load(prefix)) {
        yield entry;
        if (isBroken && prefix === 'said/') throw new Error('a block cannot be read');
      }
    }
    const hostOf = (_index: number, host: Host): Host =>
      Object.assign(Object.create(host) as Host, {
        store: { ...host.store, load: (prefix: string) => load(host.store, prefix) },
      });
    const cluster = await begin('broken', 1, 100, hostOf);
    const [ann] = cluster.places;
    await say(cluster, ann, '1', '2', '3');
    const [kept] = stop(cluster);
    isBroken = true;
    await cluster.start(0, kept);
    expect(textsOf(ann)).toHaveLength(1);
    expect(logged.filter(({ event }) => event === 'remembered_damaged')).toMatchObject([
      { fields: { damaged: 0, failure: 'a block cannot be read' } },
    ]);
    await say(cluster, ann, '4');
    expect(nodeOf(ann).said(GARDEN).at(-1)).toMatchObject({ sequence: 4 });
  });

  const damages: { readonly [what: string]: (text: string) => string } = {
    'a flipped letter': (text) => text.replace('"text":"2"', '"text":"3"'),
    'the end is missing': (text) => text.slice(0, -9),
    'nothing is left': () => '',
    'another form': () => '{"depth":0}',
  };
  it.each(Object.entries(damages))(
    'costs what is damaged until peers bring it: %s',
    async (_what, damage) => {
      const cluster = await begin('damaged', 2);
      const [ann, ben] = cluster.places as [NodePlace, NodePlace];
      await say(cluster, ann, '1', '2', '3');
      const kept = stop(cluster);
      const isSecond = (key: string, text: string) =>
        key.startsWith('said/') && text.includes('"text":"2"');
      const disk = [...ann.disk.copy()].map(([key, text]): [string, string] => [
        key,
        isSecond(key, text) ? damage(text) : text,
      ]);
      ann.disk.restore(new Map(disk));
      await cluster.start(0, kept[0]);
      expect(textsOf(ann)).toEqual(['1', '3']);
      expect(logged.filter(({ event }) => event === 'remembered_damaged')).toMatchObject([
        { level: 'warn', fields: { damaged: 1 } },
      ]);
      await cluster.start(1, kept[1]);
      await runUntil(cluster, () => textsOf(ann).length === 3);
      expect([textsOf(ann), textsOf(ben)]).toEqual([
        ['1', '2', '3'],
        ['1', '2', '3'],
      ]);
    },
  );
});
