/** Trust in whole nodes: what members say of each other moves what each may do, on every path. */
import { describe, expect, it } from 'vitest';
import { TRUST_TOPIC, type Did, type RecordId, type Topic } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import type { TopicAccess } from '#contracts/topics.ts';
import { GRACE_MS } from '#reference/layers/gossip/retention/window.ts';
import type { Cluster, NodePlace } from '#reference/sim/cluster.ts';
import { nodeOf, run, runUntil, startCluster } from '#test/support/clusters.ts';
import { signerOf } from '#test/support/village.ts';

const MAIL: Topic = 'mail:partners';
const PARTNERS: TopicAccess = { access: 'TrustGated', minTrust: 'Partner' };
const STRANGER = signerOf('stranger').did;

/** Waits for a promise while virtual time goes on. */
const during = async <Value>(cluster: Cluster, promise: Promise<Value>): Promise<Value> => {
  await run(cluster, 3_000);
  return promise;
};

const attest = (
  cluster: Cluster,
  from: number,
  subject: Did,
  score: number,
  days = 30,
): Promise<unknown> =>
  during(cluster, nodeOf(cluster.places[from]).attest(subject, score, days)).then((outcome) =>
    expect(outcome).toMatchObject({ ok: true }),
  );

const say = async (cluster: Cluster, from: NodePlace, text: string): Promise<RecordId> => {
  const outcome = await during(cluster, nodeOf(from).publish(MAIL, text));
  if (!outcome.ok) throw new Error(`${outcome.status}: ${outcome.reason}`);
  return outcome.value;
};

/** Ids of what a node remembers of the topic. */
const said = (place: NodePlace): RecordId[] =>
  nodeOf(place)
    .said(MAIL)
    .map(({ id }) => id);

/** A few nodes that all have the topic, each under its own rule. */
const begin = async (seed: string, nodes: number) => {
  const cluster = await startCluster(seed, nodes);
  await run(cluster, 2_000);
  for (const place of cluster.places) {
    nodeOf(place).open({ topic: MAIL, access: PARTNERS, scope: 'network' });
  }
  await run(cluster, 3_000);
  return { cluster, places: cluster.places as readonly [NodePlace, NodePlace, NodePlace] };
};

describe('an attestation', () => {
  it('of somebody trusted counts until it expires, though the topic forgot it and the node started again', async () => {
    const { cluster, places } = await begin('remembered', 3);
    const [, ben] = places;
    await attest(cluster, 0, STRANGER, 0.5, 365);
    for (const [days, score] of [
      [40, 0.3],
      [400, 0],
    ] as const) {
      for (const { index } of places) cluster.setClock(index, days * 86_400_000);
      await run(cluster, GRACE_MS + 10_000, 60_000);
      cluster.crash(ben.index);
      await cluster.start(ben.index);
      expect(nodeOf(ben).said(TRUST_TOPIC)).toEqual([]);
      expect(nodeOf(ben).trust(STRANGER).score).toBe(score);
    }
  });

  it('moves its author at once, and those who trust its author a little', async () => {
    const { cluster, places } = await begin('attested', 3);
    await attest(cluster, 0, STRANGER, 0.5);
    const views = places.map((place) => nodeOf(place).trust(STRANGER));
    expect(views.map(({ score, trustClass }) => [score, trustClass])).toEqual([
      [0.5, 'Partner'],
      [0.3, 'Known'],
      [0.3, 'Known'],
    ]);
    expect(views[1]!.grounds).toMatchObject({
      direct: undefined,
      vouchers: [{ author: places[0].did, score: 0.5, product: 0.3 }],
    });
    await attest(cluster, 0, STRANGER, 0);
    expect(places.map((place) => nodeOf(place).trust(STRANGER).score)).toEqual([0, 0, 0]);
  });

  it('of its own and of others a node knows again when it starts alone', async () => {
    const { cluster, places } = await begin('restarted', 2);
    await attest(cluster, 0, places[1].did, 0.9);
    await attest(cluster, 1, STRANGER, 0.4);
    expect(nodeOf(places[0]).trust(STRANGER).score).toBe(0.9 * 0.4);
    cluster.crash(0);
    cluster.crash(1);
    await cluster.start(0);
    await run(cluster, 1_000);
    expect(nodeOf(places[0]).trust(places[1].did).score).toBe(0.9);
    expect(nodeOf(places[0]).trust(STRANGER).score).toBe(0.9 * 0.4);
    // Its next word follows the ones before.
    await attest(cluster, 0, STRANGER, 0.2);
    const last = nodeOf(places[0]).said(TRUST_TOPIC).at(-1);
    expect(last).toMatchObject({ sequence: 2, body: { score: 0.2 } });
  });

  it.each<[string, (node: Node) => ReturnType<Node['attest']>, string]>([
    ['of itself', (node) => node.attest(node.did, 1, 1), 'person_self'],
    ['above 1', (node) => node.attest(STRANGER, 1.01, 1), 'score_out_of_range'],
    ['below 0', (node) => node.attest(STRANGER, -0.01, 1), 'score_out_of_range'],
    ['of no number', (node) => node.attest(STRANGER, Number.NaN, 1), 'score_out_of_range'],
    ['for no day', (node) => node.attest(STRANGER, 1, 0), 'days_out_of_range'],
    ['for half a day', (node) => node.attest(STRANGER, 1, 0.5), 'days_out_of_range'],
    ['for ever', (node) => node.attest(STRANGER, 1, 3_651), 'days_out_of_range'],
  ])('%s is refused and nothing is signed', async (_, attempt, status) => {
    const cluster = await startCluster('refused', 1);
    const node = nodeOf(cluster.places[0]);
    expect(await attempt(node)).toMatchObject({ ok: false, status });
    expect(node.said(TRUST_TOPIC)).toEqual([]);
  });
});

/** A topic that its opener keeps for Partners; the others accept it. */
const between = async (seed: string, nodes: number) => {
  const cluster = await startCluster(seed, nodes);
  await run(cluster, 2_000);
  const [opener, ...others] = cluster.places;
  const open = (place: NodePlace, access: TopicAccess) =>
    expect(nodeOf(place).open({ topic: MAIL, access, scope: 'network' })).toMatchObject({
      ok: true,
    });
  open(opener!, PARTNERS);
  for (const place of others) {
    await runUntil(cluster, () => nodeOf(place).invitations().length > 0);
    open(place, { access: 'Public' });
  }
  return { cluster, places: cluster.places as readonly [NodePlace, NodePlace, NodePlace] };
};

describe('access', () => {
  it('on publish: the opener of a private topic may always publish there, and nobody else hears it', async () => {
    const { cluster, places } = await begin('publish', 2);
    const [ann, ben] = places;
    nodeOf(ann).close(MAIL);
    const access: TopicAccess = { access: 'Private', allowed: [STRANGER] };
    nodeOf(ann).open({ topic: MAIL, access, scope: 'network' });
    const id = await say(cluster, ann, 'x');
    await run(cluster, 30_000);
    expect(said(ann)).toEqual([id]);
    expect(said(ben)).toEqual([]);
  });

  it('on receive: what was said by somebody who may not is not taken, from whoever brings it', async () => {
    const { cluster, places } = await begin('receive', 3);
    const [ann, ben, cem] = places;
    await attest(cluster, 0, cem.did, 0.2);
    await run(cluster, 20_000);
    const fromAnn = await say(cluster, ann, 'not for cem');
    const fromCem = await say(cluster, cem, 'for both');
    await run(cluster, 60_000);
    expect(said(ben).toSorted()).toEqual([fromAnn, fromCem].sort());
    // Ben has both texts, and brings neither to whom it is not for.
    expect(said(ann)).toEqual([fromAnn]);
    expect(said(cem)).toEqual([fromCem]);
    // It is nobody's misconduct: others trust whom they like.
    for (const { did } of [ben, cem]) {
      expect(nodeOf(ann).trust(did).conduct).toEqual({ value: 1, level: 'good' });
    }
  });

  it('on subscribe: who may not read is not let in, and is as soon as it may', async () => {
    const { cluster, places } = await between('subscribe', 2);
    const [ann, ben] = places;
    await attest(cluster, 0, ben.did, 0.3);
    const id = await say(cluster, ann, 'between partners');
    await run(cluster, 60_000);
    expect(said(ben)).not.toContain(id);
    await attest(cluster, 0, ben.did, 0.5);
    const next = await say(cluster, ann, 'to a partner again');
    expect(await runUntil(cluster, () => said(ben).includes(next))).toBeDefined();
  });

  it('on every word: who lost it is told nothing more from that moment on', async () => {
    const { cluster, places } = await between('word', 3);
    const [ann, ben, cem] = places;
    const before = await say(cluster, ann, 'to both');
    expect(await runUntil(cluster, () => said(ben).includes(before))).toBeDefined();
    expect(await runUntil(cluster, () => said(cem).includes(before))).toBeDefined();
    const demoted = nodeOf(ann).attest(ben.did, 0, 1);
    const next = await say(cluster, ann, 'not to ben');
    expect(await demoted).toMatchObject({ ok: true });
    expect(await runUntil(cluster, () => said(cem).includes(next))).toBeDefined();
    const answer = await say(cluster, cem, 'not to ben either');
    expect(await runUntil(cluster, () => said(ann).includes(answer))).toBeDefined();
    await run(cluster, 60_000);
    expect(said(ben)).toEqual([before]);
  });
});
