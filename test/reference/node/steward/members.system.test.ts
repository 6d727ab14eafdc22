/**
 * A member who joins later has a name and credit after one vote of each steward. Founding names are written as people
 * write them, without any vote.
 */
import { describe, expect, test } from 'vitest';
import type { Statement } from '#contracts/certificates.ts';
import type { Json } from '#contracts/identifiers.ts';
import { readSettings } from '#reference/config.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { runMethod } from '#reference/operations/methods.ts';
import { createSigner } from '#reference/layers/records/signer.ts';
import { createCluster, TOPIC, type Cluster, type NodePlace } from '#reference/sim/cluster.ts';
import {
  allAgree,
  answerOf,
  nodeOf,
  problemsOf,
  run,
  runUntil,
  startCluster,
} from '#test/support/clusters.ts';
import { startMixed } from '#test/support/mixed.ts';

const STEWARDS = 4;
const credit = { currency: 'hours', baseline: 5_000, cap: 6_000 };

const nameOf = (at: NodePlace, whose: NodePlace): string | undefined =>
  Object.entries(nodeOf(at).network.genesis.names).find(([, did]) => did === whose.did)?.[0];

/** The first steward proposes, and two others vote: three of four decide. */
const decide = async (cluster: Cluster, statement: Statement): Promise<void> => {
  const [anna, ...others] = cluster.places.slice(0, 3);
  const proposed = await answerOf(cluster, nodeOf(anna).council.announce(statement));
  if (!proposed.ok) throw new Error(proposed.reason);
  const { id } = proposed.value;
  for (const { council } of others.map(nodeOf)) {
    await runUntil(cluster, () => council.view().open.some(({ record }) => record.id === id));
    expect(await answerOf(cluster, council.vote(id))).toMatchObject({ ok: true });
  }
};

const payBy = (cluster: Cluster, from: NodePlace, to: NodePlace, amount: bigint) =>
  answerOf(cluster, nodeOf(from).pay({ currency: 'hours', to: to.did, amount }));

describe('a member who joins later', () => {
  test('has a name and credit after one vote of each steward', async () => {
    const cluster = await startCluster('eve joins', 6, { stewards: STEWARDS, newcomers: 1 });
    const [anna, , , , , eve] = cluster.places as [
      NodePlace,
      NodePlace,
      NodePlace,
      NodePlace,
      NodePlace,
      NodePlace,
    ];
    await run(cluster, 1_000);
    await decide(cluster, { names: [{ account: eve.did, name: 'Eve' }], credit });
    const isIn = () =>
      cluster.places.every((place) => nodeOf(place).credit(TOPIC, eve.did).limit === 5_000n);
    // One of the three leaves. The fourth steward did not vote for Eve, and its node goes on in spite of that.
    cluster.crash(1);
    expect(await runUntil(cluster, () => nodeOf(eve).council.view().accepted === 2)).toBeDefined();
    await cluster.start(1);
    expect(await runUntil(cluster, isIn)).toBeDefined();
    expect(await payBy(cluster, eve, anna, 5_000n)).toMatchObject({ ok: true });
    await runUntil(cluster, () => allAgree(cluster));
    for (const place of cluster.places) {
      expect(nameOf(place, eve)).toBe('Eve');
      expect(place.balances(TOPIC).get(eve.did)).toBe(-5_000n);
      expect(problemsOf(place)).toEqual([]);
    }
    const kinds = nodeOf(anna)
      .council.certificates()
      .map(({ proposal }) => proposal.body.decision.kind);
    expect(kinds).toEqual(['ruling', 'grant']);
  });

  test('is promised no credit after a grant, though the limit is 0, because none would come', async () => {
    const cluster = await startCluster('a grant of 0', 3, { stewards: 1, newcomers: 1 });
    const [anna, , eve] = cluster.places as [NodePlace, NodePlace, NodePlace];
    await run(cluster, 1_000);
    const ask = (asked: Json) =>
      answerOf(cluster, runMethod(nodeOf(anna), 'council.propose', asked));
    const grant = { kind: 'grant', accounts: [eve.did], baseline: '0', cap: '10' };
    expect(await ask(grant)).toMatchObject({ ok: true });
    expect(await ask({ kind: 'member', account: eve.did, name: 'Eve' })).toMatchObject({
      value: {
        gist: expect.not.stringContaining('100'),
        notes: expect.arrayContaining([expect.stringMatching(/^no limit changes/)]),
      },
    });
  });

  test('is proposed in plain words, also if another proposal is decided before the answer', async () => {
    const cluster = await startCluster('another one wins', 6, { stewards: STEWARDS, newcomers: 1 });
    const [anna, , , , , eve] = cluster.places as [
      NodePlace,
      NodePlace,
      NodePlace,
      NodePlace,
      NodePlace,
      NodePlace,
    ];
    await run(cluster, 1_000);
    const { council, ...node } = nodeOf(anna);
    const without = { ...council, view: () => ({ ...council.view(), open: [] }) };
    const asked = { kind: 'member', account: eve.did, name: 'Eve' };
    const answer = runMethod({ ...node, council: without }, 'council.propose', asked);
    expect(await answerOf(cluster, answer)).toMatchObject({
      value: { gist: expect.stringMatching(/^Eve joins/) },
    });
  });

  test('waits if a notice has no room for so many', async () => {
    const cluster = await startCluster('many join', STEWARDS, { stewards: STEWARDS });
    await run(cluster, 1_000);
    // The nodes of these keys do not run, because a notice needs only their DIDs.
    const members = Array.from({ length: 25 }, (_, at) => ({
      account: createSigner(new Uint8Array(32).fill(at + 1)).did,
      name: `Zoë ${at}`,
    }));
    const propose = () =>
      answerOf(
        cluster,
        runMethod(nodeOf(cluster.places[0]), 'council.propose', { kind: 'members', members }),
      );
    expect(await propose()).toMatchObject({
      value: {
        notes: [expect.stringMatching(/3 votes/), expect.stringMatching(/^5 members have to wait/)],
      },
    });
  });

  test('joins beside released nodes too', async () => {
    const { cluster, brokenLaws } = await startMixed('eve joins beside old nodes', 6, {
      stewards: STEWARDS,
      newcomers: 1,
    });
    const [anna, eve] = [cluster.places[0]!, cluster.places[5]!];
    await run(cluster, 1_000);
    await decide(cluster, { names: [{ account: eve.did, name: 'Eve' }], credit });
    const isIn = (): boolean =>
      cluster.places.every((place) => nodeOf(place).credit(TOPIC, eve.did).limit === 5_000n);
    expect(await runUntil(cluster, isIn, 600_000)).toBeDefined();
    expect(await payBy(cluster, eve, anna, 5_001n)).toMatchObject({ status: 'over_limit' });
    expect(await payBy(cluster, eve, anna, 5_000n)).toMatchObject({ ok: true });
    expect(await brokenLaws()).toEqual([]);
    for (const place of cluster.places) expect(nameOf(place, eve)).toBe('Eve');
    for (const place of cluster.places) expect(place.balances(TOPIC).get(eve.did)).toBe(-5_000n);
  });
});

describe('founding names', () => {
  test('are written as the founder said, though the founder was alone and others had to vote', async () => {
    const cluster = createCluster({
      seed: 'Jörg founds',
      nodes: 4,
      stewards: STEWARDS,
      names: ['Jorg', 'Zoe', 'Ben'],
      settings: readSettings(),
      layersOf: () => referenceLayers,
    });
    const [jorg, zoe, , li] = cluster.places as [NodePlace, NodePlace, NodePlace, NodePlace];
    await cluster.start(0);
    const spelled = nodeOf(jorg).council.spell({
      names: [
        { account: jorg.did, name: 'Jörg' },
        { account: zoe.did, name: 'Zoë' },
        { account: li.did, name: '李' },
      ],
      currencies: [],
    });
    expect(await answerOf(cluster, spelled)).toMatchObject({ ok: true });
    cluster.crash(0);
    for (const { index } of cluster.places) await cluster.start(index);
    expect(
      await runUntil(cluster, () => cluster.places.every((place) => nameOf(place, zoe) === 'Zoë')),
    ).toBeDefined();
    expect(nameOf(zoe, jorg)).toBe('Jörg');
    expect(nodeOf(zoe).network.genesis.names['Jorg']).toBe(jorg.did);

    // The founding document does not say who 李 is, so a person proposes that, and the founder's vote is free until then.
    await run(cluster, 60_000);
    expect(nodeOf(jorg).council.view()).toMatchObject({ open: [], voted: undefined });
    const status = runMethod(nodeOf(jorg), 'council.status', {});
    expect(await answerOf(cluster, status)).toMatchObject({ value: { unnamed: [li.did] } });
    await decide(cluster, { names: [{ account: li.did, name: '李' }] });
    expect(
      await runUntil(cluster, () => cluster.places.every((place) => nameOf(place, li) === '李')),
    ).toBeDefined();
    await run(cluster, 30_000);
    expect(nodeOf(jorg).council.certificates()).toHaveLength(2);
    expect(
      nodeOf(jorg)
        .disputes(TOPIC)
        .map(({ dispute }) => dispute.state),
    ).toEqual(['ruled']);
  });
});
