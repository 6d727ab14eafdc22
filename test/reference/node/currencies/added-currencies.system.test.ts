/** A currency that the stewards added after the founding works like a founding one, beside nodes that do not know it. */
import { describe, expect, test } from 'vitest';
import type { NodePlace } from '#reference/sim/cluster.ts';
import { TOPIC } from '#reference/sim/cluster.ts';
import {
  answerOf,
  nodeOf,
  problemsOf,
  run,
  runUntil,
  startCluster,
} from '#test/support/clusters.ts';
import { addEur, decide, EUR, payEur, settle, ruleInEur } from '#test/support/currencies.ts';
import { startMixed } from '#test/support/mixed.ts';

const fingerprintOf = (place: NodePlace): string | undefined =>
  nodeOf(place)
    .topics()
    .find(({ topic }) => topic === EUR)?.fingerprint;

const followed = (place: NodePlace): readonly string[] =>
  nodeOf(place).network.genesis.currencies.map(({ name }) => name);

describe('an added currency', () => {
  test('has equal balances where it is followed, and changes nothing for those who left it', async () => {
    const { cluster, brokenLaws } = await startMixed('six and euros', 6);
    const [anna, , cleo, , without] = cluster.places as [
      NodePlace,
      NodePlace,
      NodePlace,
      NodePlace,
      NodePlace,
    ];
    await run(cluster, 2_000);
    await addEur(cluster);
    const isAlike = () => fingerprintOf(anna) === fingerprintOf(cleo);
    expect(await answerOf(cluster, nodeOf(without).follow('eur', false))).toMatchObject({
      ok: true,
    });

    const payBoth = async (amount: bigint): Promise<void> => {
      for (const { index } of cluster.places) cluster.pay(index, (index + 1) % 6, amount);
      expect(await payEur(cluster, anna, cleo, 3n * amount)).toMatchObject({ ok: true });
      expect(await payEur(cluster, cleo, anna, amount)).toMatchObject({ ok: true });
      expect(await payEur(cluster, without, anna, amount)).toMatchObject({
        status: 'currency_unknown',
      });
      expect(await runUntil(cluster, isAlike)).toBeDefined();
    };
    await payBoth(100n);
    await settle(cluster);
    for (const { index } of cluster.places) {
      cluster.crash(index);
      await cluster.start(index);
      await run(cluster, 1_000);
    }
    await payBoth(10n);
    await settle(cluster);

    for (const place of [anna, cleo]) {
      expect(followed(place)).toEqual(['hours', 'eur']);
      expect(place.balances(EUR).get(anna.did)).toBe(-220n);
      expect(place.balances(EUR).get(cleo.did)).toBe(220n);
      expect(problemsOf(place)).toEqual([]);
    }
    expect(followed(without)).toEqual(['hours']);
    expect(fingerprintOf(without)).toBeUndefined();
    expect(await brokenLaws()).toEqual([]);
  });

  test('is left and followed again, with its entries, on the running node and after a restart', async () => {
    const cluster = await startCluster('to and fro', 3);
    const [anna, ben] = cluster.places as [NodePlace, NodePlace, NodePlace];
    await run(cluster, 1_000);
    await addEur(cluster);
    expect(await payEur(cluster, anna, ben, 500n)).toMatchObject({ ok: true });
    await runUntil(cluster, () => ben.balances(EUR).get(ben.did) === 500n);
    const follow = (name: string, isFollowed: boolean) =>
      answerOf(cluster, nodeOf(ben).follow(name, isFollowed));

    expect(await follow('eur', false)).toMatchObject({ ok: true });
    expect(await follow('hours', false)).toMatchObject({ status: 'currency_last' });
    expect(await follow('usd', true)).toMatchObject({ status: 'currency_unknown' });
    expect(await payEur(cluster, anna, ben, 50n)).toMatchObject({ ok: true });
    cluster.crash(1);
    await cluster.start(1);
    expect(followed(ben)).toEqual(['hours']);
    const following = nodeOf(ben).follow('eur', true);
    expect(nodeOf(ben).history(EUR, ben.did)).toHaveLength(1);
    expect(await answerOf(cluster, following)).toMatchObject({ ok: true });
    await runUntil(cluster, () => ben.balances(EUR).get(ben.did) === 550n);

    // A founding currency is only hidden: checkpoints cover it.
    expect(await follow('hours', false)).toMatchObject({ ok: true });
    expect(followed(ben)).toEqual(['eur']);
    const { genesis } = nodeOf(ben).network;
    cluster.pay(0, 1, 100n);
    await runUntil(cluster, () => ben.balances(TOPIC).get(ben.did) === 100n);
    expect(nodeOf(ben).network.genesis).toBe(genesis);
    await settle(cluster);
    expect(nodeOf(ben).council.view()).toMatchObject({ certified: 3, accepted: 3 });
    expect(problemsOf(ben)).toEqual([]);
  });

  test('keeps its own numbers through a lost disk and a copied home', async () => {
    const cluster = await startCluster('lost euros', 3);
    const [anna, ben] = cluster.places as [NodePlace, NodePlace, NodePlace];
    await run(cluster, 1_000);
    await addEur(cluster);
    const [disk, notes] = [ben.disk.copy(), ben.notes.copy()];
    expect(await payEur(cluster, ben, anna, 100n)).toMatchObject({ ok: true });
    await runUntil(cluster, () => anna.balances(EUR).get(anna.did) === 100n);

    // The store lost the entry, and the note beside it knows of it.
    cluster.crash(1);
    const kept = [...ben.disk.copy()].filter(([key]) => !key.startsWith('added/record/'));
    ben.disk.restore(new Map(kept));
    await cluster.start(1);
    expect(nodeOf(ben).home()).toMatchObject({
      loss: { records: 1 },
      objection: { status: 'records_missing' },
    });
    await run(cluster, 2_000);
    expect(await payEur(cluster, ben, anna, 20n)).toMatchObject({ ok: true });

    // A backup from before the first entry was put back.
    cluster.crash(1);
    ben.disk.restore(disk);
    ben.notes.restore(notes);
    await cluster.start(1);
    expect(nodeOf(ben).home()).toMatchObject({ objection: { status: 'home_copied' } });
    await run(cluster, 2_000);
    expect(await payEur(cluster, ben, anna, 3n)).toMatchObject({ ok: true });
    await runUntil(cluster, () => anna.balances(EUR).get(anna.did) === 123n);
    expect(nodeOf(anna).conflicts(EUR)).toEqual([]);
    expect(problemsOf(ben)).toEqual([]);
  });
});

describe('stewards decide about entries of an added currency', () => {
  /** Six nodes, half of them released ones, with a payment of 5.00 in eur from the third to the fifth. */
  const village = async (seed: string) => {
    const { cluster, brokenLaws } = await startMixed(seed, 6);
    const [anna, , cleo, , eli] = cluster.places as [
      NodePlace,
      NodePlace,
      NodePlace,
      NodePlace,
      NodePlace,
    ];
    await run(cluster, 2_000);
    await addEur(cluster);
    const paid = await answerOf(
      cluster,
      nodeOf(cleo).pay({ currency: 'eur', to: eli.did, amount: 500n }),
    );
    if (!paid.ok) throw new Error(paid.reason);
    const following = [anna, cleo, eli];
    const isAlike = () => new Set(following.map(fingerprintOf)).size === 1;
    expect(await runUntil(cluster, isAlike)).toBeDefined();
    return { cluster, brokenLaws, anna, cleo, eli, following, isAlike, paid: paid.value };
  };

  test('a fork: its author goes on from the chosen branch, also after a restart and beside released nodes', async () => {
    const { cluster, brokenLaws, anna, cleo, eli, following, isAlike } = await village('eur fork');
    await answerOf(cluster, nodeOf(cleo).freeze());
    await runUntil(cluster, isAlike);
    expect(await payEur(cluster, cleo, eli, 10n)).toMatchObject({ status: 'sequence_conflict' });
    const [fork] = nodeOf(anna).conflicts(EUR);
    // The chosen child is not the one that stands without a decision.
    const chosen = fork!.conflict.children.at(-1)!;
    const notice = nodeOf(anna).decisions.checkpoint([chosen]);
    if (!notice.ok) throw new Error(notice.reason);
    // Eli's node was off, and first hears of the decision and then of the entries.
    cluster.crash(eli.index);
    await decide(cluster, notice.value);
    await cluster.start(eli.index);
    const isDecided = () =>
      following.every((place) => nodeOf(place).conflicts(EUR)[0]?.decided === chosen);
    expect(await runUntil(cluster, isDecided)).toBeDefined();

    cluster.crash(cleo.index);
    await cluster.start(cleo.index);
    await run(cluster, 2_000);
    expect(isDecided()).toBe(true);
    expect(await payEur(cluster, cleo, eli, 10n)).toMatchObject({ ok: true });
    await runUntil(cluster, () =>
      following.every((place) => place.balances(EUR).get(cleo.did) === -510n),
    );
    for (const place of following) {
      expect(place.balances(EUR)).toEqual(anna.balances(EUR));
      expect(problemsOf(place)).toEqual([]);
    }
    expect(await brokenLaws()).toEqual([]);
  });

  test('a dispute: the ruling moves balances in that currency only', async () => {
    const { cluster, brokenLaws, anna, cleo, eli, following, isAlike, paid } =
      await village('eur ruling');
    const filed = await answerOf(cluster, nodeOf(cleo).dispute(EUR, paid, 'it was 3.00'));
    if (!filed.ok) throw new Error(filed.reason);
    await runUntil(cluster, isAlike);
    const notice = await ruleInEur(cluster, filed.value, { from: eli.did, to: cleo.did });
    for (const place of following) {
      expect(place.balances(EUR).get(cleo.did)).toBe(-300n);
      expect(nodeOf(place).disputes(EUR)).toMatchObject([{ dispute: { state: 'ruled' } }]);
      expect(problemsOf(place)).toEqual([]);
    }
    const again = await answerOf(cluster, nodeOf(anna).council.propose(notice));
    expect(again).toMatchObject({ reason: expect.stringContaining('already has a ruling') });
    expect(await brokenLaws()).toEqual([]);
  });
});
