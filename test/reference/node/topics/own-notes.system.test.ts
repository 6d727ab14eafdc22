/**
 * Own records in topics that forget: whatever a node still holds of them after a start, it goes on with a
 * number that it never gave before, others take what it says at once, and all hear what anybody still holds.
 */
import { describe, expect, it } from 'vitest';
import type { Topic } from '#contracts/identifiers.ts';
import type { NoteBody } from '#contracts/records.ts';
import { RETENTION_DEFAULT } from '#contracts/topics.ts';
import type { Cluster, NodePlace } from '#reference/sim/cluster.ts';
import {
  createNumbering,
  loseSaid,
  nodeOf,
  run,
  runUntil,
  startCluster,
} from '#test/support/clusters.ts';

const GARDEN: Topic = 'garden:plans';

const textsOf = (place: NodePlace): readonly string[] =>
  nodeOf(place)
    .said(GARDEN)
    .map(({ body }) => (body as NoteBody).text);

const say = async (cluster: Cluster, place: NodePlace, text: string): Promise<void> => {
  const saying = nodeOf(place).publish(GARDEN, text);
  let isOver = false;
  void saying.then(
    () => (isOver = true),
    () => (isOver = true),
  );
  await runUntil(cluster, () => isOver);
  expect(await saying).toMatchObject({ ok: true });
};

/** A linked cluster with the topic open everywhere; the last place remembers so many records of it. */
const gardeners = async (seed: string, nodes: number, recordsMax = 10_000): Promise<Cluster> => {
  const cluster = await startCluster(seed, nodes);
  for (const { index } of cluster.places) {
    nodeOf(cluster.places[index]).open({
      topic: GARDEN,
      access: { access: 'Public' },
      scope: 'network',
      retention: { ...RETENTION_DEFAULT, ...(index === nodes - 1 && { recordsMax }) },
    });
  }
  await run(cluster, 2_000);
  return cluster;
};

/** Ends a node as a power cut would, and starts it with its topics and without these of their records. */
const restart = async (
  cluster: Cluster,
  place: NodePlace,
  isLost?: () => boolean,
): Promise<void> => {
  const kept = nodeOf(place).coordination();
  cluster.crash(place.index);
  loseSaid(place, isLost);
  await cluster.start(place.index, kept);
};

describe('a node that said something while nobody was linked', () => {
  it('speaks on after a restart, and its peer hears it', async () => {
    const cluster = await gardeners('unheard', 2);
    const [ann, ben] = cluster.places as [NodePlace, NodePlace];
    await say(cluster, ann, 'one');
    await runUntil(cluster, () => textsOf(ben).length === 1);
    nodeOf(ann).cut([ben.did]);
    await say(cluster, ann, 'two');
    await restart(cluster, ann);
    await runUntil(cluster, () => nodeOf(ann).peers().length > 0);
    await say(cluster, ann, 'three');
    await say(cluster, ann, 'four');
    const heard = await runUntil(cluster, () => textsOf(ben).includes('four'), 5_000);
    expect(heard).toBeDefined();
  });
});

describe('a node that goes on without its last record', () => {
  it('gets it back from whoever has it, and so does everybody who went on with it', async () => {
    const cluster = await gardeners('gap', 3);
    const [ann, ben, cem] = cluster.places as [NodePlace, NodePlace, NodePlace];
    await say(cluster, ann, 'one');
    await runUntil(cluster, () => textsOf(ben).length === 1);
    nodeOf(ann).cut([ben.did]);
    nodeOf(cem).cut([ben.did]);
    await say(cluster, ann, 'two');
    await runUntil(cluster, () => textsOf(cem).length === 2);
    await restart(cluster, ann);
    nodeOf(ann).cut([cem.did]);
    await say(cluster, ann, 'three');
    await runUntil(cluster, () => textsOf(ben).length === 2);
    expect(textsOf(ben)).toEqual(['one', 'three']);
    nodeOf(ann).heal();
    const haveAll = await runUntil(cluster, () => textsOf(ann).length + textsOf(ben).length === 6);
    expect(haveAll).toBeDefined();
  });
});

describe('a node from a backup', () => {
  it('follows its own record that waits for another, which nobody has any more', async () => {
    const cluster = await gardeners('backup', 2, 1);
    const [ann, ben] = cluster.places as [NodePlace, NodePlace];
    await say(cluster, ann, 'one');
    const kept = nodeOf(ann).coordination();
    const backup = ann.disk.copy();
    await say(cluster, ann, 'two');
    await say(cluster, ann, 'three');
    await runUntil(cluster, () => textsOf(ben).includes('three'));
    cluster.crash(0);
    ann.disk.restore(backup);
    await cluster.start(0, kept);
    await runUntil(cluster, () => nodeOf(ann).peers().length > 0);
    await say(cluster, ann, 'four');
    await runUntil(cluster, () => textsOf(ben).includes('four'), 5_000);
    expect(nodeOf(ben).said(GARDEN)).toMatchObject([{ sequence: 4, body: { text: 'four' } }]);
  });
});

describe('whoever is cut off, stops and speaks in whatever order', () => {
  it.each(Array.from({ length: 8 }, (_, index) => `story ${index + 1}`))('%s', async (seed) => {
    const cluster = await gardeners(seed, 3);
    const { random, places } = cluster;
    const numbering = createNumbering();
    const listen = (place: NodePlace): void => {
      nodeOf(place).watch((event) => {
        if (event.event === 'heard') numbering.note(event.record);
      });
    };
    places.forEach(listen);
    for (let step = 0; step < 25; step++) {
      const place = random.pick(places);
      const what = random.next();
      if (what < 0.5) await say(cluster, place, `${place.name} ${step}`);
      else if (what < 0.7) nodeOf(place).heal();
      else {
        if (what > 0.85) {
          const share = random.pick([0, 0.3, 1]);
          await restart(cluster, place, () => random.next() < share);
          listen(place);
        }
        nodeOf(place).cut([random.pick(places).did, random.pick(places).did]);
      }
      await run(cluster, random.next() * 3_000);
    }
    const held = new Set(places.flatMap(textsOf));
    for (const place of places) nodeOf(place).heal();
    const haveAll = await runUntil(cluster, () =>
      places.every((place) => textsOf(place).length === held.size),
    );
    expect(
      places.map((place) => [...held].filter((text) => !textsOf(place).includes(text))),
    ).toEqual([[], [], []]);
    expect(haveAll).toBeDefined();
    expect(numbering.doubled()).toEqual([]);
  });
});
