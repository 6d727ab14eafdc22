/**
 * A member who lost the key goes on under a new one: people vote once, and the stewards' nodes do the rest,
 * whoever of them is away in between.
 */
import { describe, expect, test, vi } from 'vitest';
import type { Statement } from '#contracts/certificates.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { runMethod } from '#reference/operations/methods.ts';
import { TOPIC, type Cluster, type NodePlace } from '#reference/sim/cluster.ts';
import {
  answerOf,
  membersAgree,
  membersIn,
  nodeOf,
  problemsOf,
  recordsOf,
  run,
  runUntil,
  startCluster,
} from '#test/support/clusters.ts';
import { createLiar } from '#test/support/liar.ts';
import { decideAlone, EUR, payEur } from '#test/support/currencies.ts';
import { startMixed } from '#test/support/mixed.ts';
import { asJson } from '#test/support/village.ts';

const STEWARDS = 4;
type Six = [NodePlace, NodePlace, NodePlace, NodePlace, NodePlace, NodePlace];

/** Four stewards, a member to whom 50 are owed, and the key under which the member wants to go on. */
const village = async (seed: string) => {
  const cluster = await startCluster(seed, 6, { stewards: STEWARDS, newcomers: 1 });
  await run(cluster, 1_000);
  cluster.pay(0, 4, 5_000n);
  await runUntil(cluster, () => membersAgree(cluster) && cluster.acknowledged.size === 1);
  return { cluster, places: cluster.places as Six };
};

const isOpen = (id: RecordId) => (place: NodePlace) =>
  nodeOf(place)
    .council.view()
    .open.some(({ record }) => record.id === id);

/** The first steward proposes, and as many others vote as a quorum needs. */
const announce = async (cluster: Cluster, statement: Statement, voters = [1, 2]) => {
  const proposed = await answerOf(cluster, nodeOf(cluster.places[0]).council.announce(statement));
  if (!proposed.ok) return proposed;
  const others = voters.map((index) => cluster.places[index]!);
  await runUntil(cluster, () => others.every(isOpen(proposed.value.id)));
  const votes = others.map((place) => nodeOf(place).council.vote(proposed.value.id));
  for (const vote of await answerOf(cluster, Promise.all(votes))) expect(vote.ok).toBe(true);
  return proposed;
};

const replace = (cluster: Cluster, old: NodePlace, by: NodePlace, voters?: number[]) =>
  announce(cluster, { replaces: old.did, account: by.did }, voters);

const isDone = (place: NodePlace): boolean => {
  const [replacement, ...others] = nodeOf(place).council.replacements();
  return replacement?.step === 'done' && others.length === 0;
};

const payBy = (cluster: Cluster, from: NodePlace, to: NodePlace, amount: bigint) =>
  answerOf(cluster, nodeOf(from).pay({ currency: 'hours', to: to.did, amount }));

/** The first payment of a copy of the key, which knows nothing of the replacement. */
const payByCopy = (cluster: Cluster, { did, signer }: NodePlace, to: NodePlace, amount: bigint) => {
  const network = nodeOf(to).network.id;
  const accounts = [
    { account: to.did, debit: `${amount}` },
    { account: did, credit: `${amount}` },
  ];
  const links = { sequence: 1, previous: null, parents: [], timestamp: 1 };
  const entry = referenceLayers
    .records({ content: referenceLayers.content(), network })
    .sign(
      { kind: 'icn/entry/1', network, topic: TOPIC, author: did, ...links, body: { accounts } },
      signer,
    );
  return answerOf(cluster, nodeOf(to).imported(TOPIC, [asJson(entry)]));
};

const expectAlike = (cluster: Cluster): void => {
  for (const place of membersIn(cluster)) {
    expect(place.balances(TOPIC)).toEqual(cluster.places[0]!.balances(TOPIC));
  }
  for (const place of cluster.places) expect(problemsOf(place)).toEqual([]);
};

describe('a replaced key', () => {
  test('can spend what the old one could, and no more; its name and history follow', async () => {
    const { cluster, places } = await village('lost key');
    const [anna, , , , old, by] = places;
    const { balance, limit } = nodeOf(anna).credit(TOPIC, old.did);
    expect(balance).toBe(5_000n);
    await replace(cluster, old, by);
    expect(await runUntil(cluster, () => membersIn(cluster).every(isDone))).toBeDefined();
    expect(anna.balances(TOPIC).get(old.did)).toBe(0n);
    expect(anna.balances(TOPIC).get(by.did)).toBe(5_000n);
    expect(nodeOf(by).credit(TOPIC, by.did)).toEqual({ balance: 0n, limit: balance + limit });

    const ask = async (method: string, params: object): Promise<unknown> => {
      const answer = await runMethod(nodeOf(anna), method, params);
      return answer.ok ? answer.value : answer;
    };
    // Nobody has a name in the simulator: then the end of the key is shown.
    const [oldName, newName] = [old, by].map(({ did }) => `...${did.slice(-8)}`);
    const { accounts } = (await ask('ledger.balance', {})) as { accounts: { did: string }[] };
    const rowOf = ({ did }: NodePlace) => accounts.find((row) => row.did === did);
    expect(rowOf(by)).toMatchObject({ name: newName, balance: '+50.00', limit: '102.50' });
    expect(rowOf(old)).toMatchObject({ name: `${oldName} (replaced)`, balance: '0.00' });
    expect(await ask('ledger.history', { account: by.did })).toMatchObject({
      entries: [{ change: '+50.00' }],
    });
    // A list is not paid again because of the new key, and all its lines need the accounts once.
    const balances = vi.spyOn(nodeOf(anna), 'balances');
    const payments = [
      { to: by.did, amount: '50' },
      ...Array.from({ length: 50 }, () => ({ to: places[1].did, amount: '0.01' })),
    ];
    const list = (await ask('ledger.pay.check', { payments })) as {
      payments: { paid: string | null }[];
    };
    expect(list.payments.filter(({ paid }) => paid !== null)).toEqual([list.payments[0]]);
    expect(balances.mock.calls.length).toBeLessThan(5);
    balances.mockRestore();
    expect(await ask('ledger.pay', { to: old.did, amount: '1' })).toMatchObject({
      status: 'person_replaced',
      reason: expect.stringContaining(`${newName} goes on as ${by.did}`),
    });

    expect(await payBy(cluster, by, anna, balance + limit + 1n)).toMatchObject({
      status: 'over_limit',
    });
    expect(await payBy(cluster, by, anna, balance + limit)).toMatchObject({ ok: true });
    await runUntil(cluster, () => membersAgree(cluster));
    expect(anna.balances(TOPIC).get(by.did)).toBe(-limit);
    expectAlike(cluster);
  });

  test('moves to the end though the steward who proposed it is away between the steps', async () => {
    const { cluster, places } = await village('restart between');
    const [anna, ben, , , old, by] = places;
    await replace(cluster, old, by, [1, 2, 3]);
    await runUntil(cluster, () => nodeOf(ben).council.replacements().length === 1);
    cluster.crash(0);
    const others = places.slice(1).filter((place) => place !== old);
    // Two nodes restart in turn, so each step finds another steward's node that was just started.
    for (const index of [1, 2]) {
      const before = nodeOf(places[3]).council.view().accepted;
      await runUntil(cluster, () => nodeOf(places[3]).council.view().accepted > before);
      cluster.crash(index);
      await cluster.start(index);
    }
    expect(await runUntil(cluster, () => others.every(isDone), 600_000)).toBeDefined();
    await cluster.start(0);
    await runUntil(cluster, () => membersAgree(cluster) && isDone(anna));
    expect(anna.balances(TOPIC).get(by.did)).toBe(5_000n);
    // The notice is followed by one checkpoint, one ruling and one grant.
    expect(
      nodeOf(anna)
        .council.certificates()
        .map(({ proposal }) => proposal.body.decision.kind),
    ).toEqual(['ruling', 'checkpoint', 'ruling', 'grant']);
    expectAlike(cluster);
  });

  test('is replaced once; what comes to it later moves when stewards say so again', async () => {
    const { cluster, places } = await village('second claim');
    const [anna, ben, , dan, old, by] = places;
    await replace(cluster, old, by);
    await runUntil(cluster, () => membersIn(cluster).every(isDone));
    expect(await replace(cluster, old, dan)).toMatchObject({ status: 'decision_invalid' });
    expect(await replace(cluster, by, old)).toMatchObject({ status: 'decision_invalid' });
    // The old key had signed something that nobody had heard of, and ben did not know of the notice.
    expect(await payByCopy(cluster, old, anna, 700n)).toMatchObject({ taken: 1 });
    expect(await payBy(cluster, ben, old, 1_000n)).toMatchObject({ ok: true });
    await runUntil(cluster, () => membersAgree(cluster));
    await run(cluster, 60_000);
    expect(anna.balances(TOPIC).get(old.did)).toBe(300n);
    await replace(cluster, old, by);
    await runUntil(
      cluster,
      () => anna.balances(TOPIC).get(old.did) === 0n && membersIn(cluster).every(isDone),
    );
    expect(anna.balances(TOPIC).get(by.did)).toBe(5_300n);
    expectAlike(cluster);
  });

  test('that is signed with after it was replaced leaves its debt to itself, until stewards say so', async () => {
    const cluster = await startCluster('late debt', 6, { stewards: STEWARDS, newcomers: 1 });
    const [anna, , , , old, by] = cluster.places as Six;
    await run(cluster, 1_000);
    await replace(cluster, old, by);
    await runUntil(cluster, () => membersIn(cluster).every(isDone));
    expect(await payByCopy(cluster, old, anna, 700n)).toMatchObject({ taken: 1 });
    await runUntil(cluster, () => membersAgree(cluster));
    const checkpoint = nodeOf(anna).council.checkpoint([]);
    if (!checkpoint.ok) throw new Error(checkpoint.reason);
    await answerOf(cluster, decideAlone(nodeOf(anna), checkpoint.value));
    await run(cluster, 60_000);
    expect(nodeOf(anna).history(TOPIC, old.did)).toMatchObject([{ settled: true }]);
    expect(anna.balances(TOPIC).get(old.did)).toBe(-700n);
    expect(isDone(anna)).toBe(true);
  });

  test('keeps balance and credit in an added currency, by the votes of the stewards who follow it', async () => {
    const { cluster, places } = await village('lost euros and key');
    const [anna, , , dan, old, by] = places;
    const credit = { currency: 'eur', baseline: 10_000, cap: 10_000 };
    await announce(cluster, { currency: { name: 'eur', decimals: 2 }, credit });
    const limitOf = (place: NodePlace, { did }: NodePlace) => nodeOf(place).credit(EUR, did).limit;
    await runUntil(cluster, () => membersIn(cluster).every((place) => limitOf(place, anna) > 0n));
    await answerOf(cluster, nodeOf(dan).follow('eur', false));
    expect(await payEur(cluster, anna, old, 500n)).toMatchObject({ ok: true });
    await runUntil(cluster, () => nodeOf(places[1]).balances(EUR).get(old.did) === 500n);

    await replace(cluster, old, by);
    const following = places.filter((place) => place !== dan && place !== old);
    let abstention: string | undefined;
    const isMoved = (): boolean => {
      abstention ??= nodeOf(dan)
        .council.view()
        .open.find((each) => each.abstention?.why === 'not_followed')?.abstention?.reason;
      return following.every((place) => isDone(place) && limitOf(place, by) > 0n);
    };
    expect(await runUntil(cluster, isMoved, 600_000)).toBeDefined();
    expect(abstention).toContain('does not follow eur');
    for (const place of following) {
      expect(nodeOf(place).balances(EUR).get(old.did)).toBe(0n);
      expect(nodeOf(place).balances(EUR).get(by.did)).toBe(500n);
      expect(limitOf(place, by)).toBe(10_500n);
    }
    expectAlike(cluster);
  });

  test('that was stolen stops when its owner says so, and its balance can still be moved', async () => {
    const { cluster, places } = await village('stolen key');
    const [anna, ben, , , old, by] = places;
    await answerOf(cluster, nodeOf(old).freeze());
    await runUntil(cluster, () => membersAgree(cluster));
    const twins = recordsOf(anna).filter(({ author }) => author === old.did);
    expect(twins).toHaveLength(2);
    cluster.crash(4);
    const thief = createLiar(cluster, old);
    const stolen = twins.map((after) => thief.sign({ after, to: ben, amount: 9_000 }));
    thief.tell(anna, [{ type: 'announce', topic: TOPIC, records: stolen.map(asJson), ids: [] }]);
    const others = places.filter((place) => place !== old);
    const heard = (place: NodePlace) => recordsOf(place).some(({ id }) => id === stolen[0]!.id);
    expect(await runUntil(cluster, () => membersIn(cluster).every(heard))).toBeDefined();
    expect(anna.balances(TOPIC).get(old.did)).toBe(5_000n);
    await replace(cluster, old, by);
    expect(await runUntil(cluster, () => others.every(isDone))).toBeDefined();
    for (const place of others) expect(place.balances(TOPIC).get(by.did)).toBe(5_000n);
    for (const place of others) expect(place.balances(TOPIC).get(old.did)).toBe(0n);
  });

  test('is replaced beside released nodes, and all books are alike', async () => {
    const { cluster, brokenLaws } = await startMixed('lost key beside old nodes', 6, {
      stewards: STEWARDS,
      newcomers: 1,
    });
    const [anna, ben, cleo, , old, by] = cluster.places as Six;
    await run(cluster, 1_000);
    cluster.pay(0, 4, 5_000n);
    await runUntil(cluster, () => membersAgree(cluster) && cluster.acknowledged.size === 1);
    await replace(cluster, old, by);
    const isOver = (): boolean => [anna, ben, cleo].every(isDone);
    expect(await runUntil(cluster, isOver, 600_000)).toBeDefined();
    // The new key is used with the released program, too.
    const { limit } = nodeOf(by).credit(TOPIC, by.did);
    expect(limit).toBe(15_250n);
    expect(await payBy(cluster, by, anna, limit + 1n)).toMatchObject({ status: 'over_limit' });
    expect(await payBy(cluster, by, anna, limit)).toMatchObject({ ok: true });
    expect(await brokenLaws()).toEqual([]);
    expect(anna.balances(TOPIC).get(by.did)).toBe(-10_250n);
  });
});
