/** Ordering on whole nodes, one situation at a time: what stewards type, and what they read. */
import { describe, expect, test } from 'vitest';
import { createSigner } from '#reference/layers/records/signer.ts';
import { TOPIC } from '#reference/sim/cluster.ts';
import { answerOf, run, startCluster } from '#test/support/clusters.ts';
import { startMixed } from '#test/support/mixed.ts';
import {
  ann,
  ben,
  cleo,
  dan,
  directWhere,
  eve,
  names,
  over,
  start,
} from '#test/support/stewards.ts';

describe('an approval', () => {
  test('that completes the quorum returns with the certificate, under the id that people know', async () => {
    const { cluster, grant, vote, status, lines, ask } = await start('together', 4, 4);
    // Ben is on turn.
    cluster.crash(ben);
    const id = await grant(ann, 200);
    await run(cluster, 500);
    expect(await lines(cleo)).toContain(
      `${id.slice(0, 16)} waits for the vote of 2 of ben, cleo, dan`,
    );
    expect((await vote(cleo, id)).notes).toEqual([]);
    await run(cluster, 500);
    const beganMs = cluster.scheduler.now();
    expect((await vote(dan, id)).notes).toEqual(['it is certificate 1']);
    expect(cluster.scheduler.now() - beganMs).toBeLessThan(2_000);
    expect(await status(dan)).toMatchObject({ accepted: 1, last: { id }, open: [] });
    expect(await ask(dan, 'vote', { id })).toMatchObject({
      reason: expect.stringContaining('certificate 1'),
    });
  });

  test('counts for equal proposals together, and once', async () => {
    const { cluster, cut, grant, accepted, status } = await start('equal', 2, 2);
    const heal = cut([ann], [ben]);
    expect(await grant(ann, 200)).not.toBe(await grant(ben, 200));
    heal();
    expect(await accepted()).toEqual([1]);
    expect(await status(ann)).toMatchObject({ open: [], notChosen: [], passedOver: [] });
    // The same again needs new approvals.
    await grant(ann, 200);
    await run(cluster, 1_000);
    expect(await accepted()).toEqual([1]);
    expect((await status(ben)).open).toMatchObject([{ votes: ['ann'] }]);
  });

  test('outlives its number, unless a certificate makes the decision invalid', async () => {
    const { cluster, at, propose, grant, vote, accepted, lines, ask } = await start(
      'rulings',
      3,
      3,
    );
    const paid = await answerOf(
      cluster,
      at(ann).pay({ currency: 'hours', to: at(ben).did, amount: 500n }),
    );
    const filed = paid.ok
      ? await answerOf(cluster, at(ann).dispute(TOPIC, paid.value, 'no'))
      : paid;
    if (!filed.ok) throw new Error(filed.reason);
    await run(cluster, 1_000);
    const ruling = (amount: string) => ({
      kind: 'ruling',
      dispute: filed.value,
      from: 'ben',
      to: 'ann',
      amount,
      reason: 'so',
    });
    const [more, five, three] = [
      await grant(ann, 200),
      await propose(ann, ruling('5')),
      await propose(ben, ruling('3')),
    ];
    await run(cluster, 1_000);
    await vote(cleo, three);
    expect(await ask(cleo, 'vote', { id: five })).toMatchObject({ status: 'proposal_not_open' });
    await vote(cleo, more);
    expect(await accepted()).toEqual([2]);
    expect(at(cleo).balances(TOPIC).get(at(ben).did)).toBe(200n);
    expect(await lines(ann)).toMatch(
      new RegExp(`${five.slice(0, 16)} was passed over.*has a ruling`),
    );
  });

  test('ends when the stewards change', async () => {
    const { cluster, propose, grant, vote, status } = await start('change', 3, 3);
    const old = await grant(ann, 200);
    const change = await propose(ben, { kind: 'stewards', stewards: ['ann', 'ben'], quorum: 2 });
    await run(cluster, 1_000);
    await vote(ann, change);
    const passedOver = [{ id: old, reason: 'the stewards have changed' }];
    expect(await status(ann)).toMatchObject({ epoch: 1, open: [], passedOver });
  });
});

describe('stewards who are never online together', () => {
  test.each(['new', 'released'])('decide in five sessions, next to a %s relay', async (relay) => {
    const isOld = (index: number) => index === dan && relay === 'released';
    const { cluster } = await startMixed('laptops', 4, {
      stewards: 3,
      names: names.slice(0, 4),
      isOld,
    });
    const { at, grant, vote, lines, session } = over(cluster);
    for (const steward of [ann, ben, cleo]) cluster.crash(steward);
    const id = await session(ann, () => grant(ann, 200));
    await session(ben, () => vote(ben, id));
    expect(await session(ann, () => lines(ann))).toMatch(/waits for the node of ben or cleo/);
    await session(ben, () => lines(ben));
    expect(at(dan).council.view().accepted).toBe(0);
    await session(ann, () => lines(ann));
    expect(at(dan).council.view()).toMatchObject({ accepted: 1, evidence: [] });
  });
});

describe('a steward who has signed nothing', () => {
  /** Cleo's node never runs. The nodes in `old` run the last release, whose proposals are binding ones in that case. */
  const withoutCleo = async (seed: string, old = new Set<number>()) => {
    const { cluster } = await startMixed(seed, 4, {
      stewards: 3,
      names: names.slice(0, 4),
      isOld: (index) => old.has(index),
    });
    cluster.crash(cleo);
    await run(cluster, 2_000);
    return { cluster, ...over(cluster) };
  };

  test('does not let the others split their votes', async () => {
    const { cut, grant, vote, accepted, status, evidence } = await withoutCleo('absent');
    const heal = cut([ann], [ben, dan]);
    const [one, other] = [await grant(ann, 200), await grant(ben, 300)];
    heal();
    expect(await accepted()).toEqual([0]);
    expect((await status(ann)).ordering).toMatchObject({
      mode: 'ordered',
      unannounced: ['cleo'],
    });
    await vote(ann, other);
    await vote(ben, one);
    expect([await accepted(), evidence()]).toEqual([[2], []]);
  });

  test('does not make a checkpoint vanish that loses its number', async () => {
    const { cluster, cut, propose, grant, accepted } = await withoutCleo('late', new Set([ben]));
    cluster.pay(ann, ben, 1n);
    await run(cluster, 2_000);
    const heal = cut([ann], [ben, dan]);
    // Ben uses his binding proposal for the checkpoint.
    await propose(ben, { kind: 'checkpoint' });
    await grant(ann, 200);
    await grant(ben, 200);
    heal();
    expect(await accepted(40_000)).toEqual([2]);
  });

  test('does not block a number for which the others have used up their binding proposals', async () => {
    const old = new Set<number>([ann, ben]);
    const { cluster, cut, grant, vote, accepted, evidence } = await withoutCleo('used up', old);
    const heal = cut([ann], [ben, dan]);
    await grant(ann, 200);
    await grant(ben, 300);
    heal();
    old.clear();
    for (const steward of [ann, ben]) {
      cluster.crash(steward);
      await cluster.start(steward);
    }
    await run(cluster, 10_000);
    const id = await grant(ann, 400);
    await run(cluster, 1_000);
    await vote(ben, id);
    expect([await accepted(), evidence()]).toEqual([[1], []]);
  });

  test.each([ann, ben])(
    'does not keep steward %i on the last release from replacing a key with the other',
    async (index) => {
      const { cluster, at, propose, vote, accepted, evidence } = await withoutCleo(
        'steps',
        new Set([index]),
      );
      cluster.pay(dan, ann, 5n);
      await run(cluster, 1_000);
      const account = createSigner(new Uint8Array(32).fill(7)).did;
      const id = await propose(ann, { kind: 'replace', replaces: 'dan', account });
      await run(cluster, 1_000);
      await vote(ben, id);
      expect([await accepted(), evidence()]).toEqual([[4], []]);
      expect(at(dan).council.replacements()).toMatchObject([{ step: 'done' }]);
    },
  );
});

test('a direct vote for a withdrawn proposal blocks two stewards until they reopen', async () => {
  let isUpgraded = false;
  const { cluster } = await startMixed('withdrawn', 2, {
    stewards: 2,
    names: names.slice(0, 2),
    isOld: (index) => index === ann && !isUpgraded,
    layersOf: directWhere(() => !isUpgraded),
  });
  const { at, ask, cut, grant, vote, withdraw, lines, accepted, evidence } = over(cluster);
  await run(cluster, 2_000);
  const grants = cluster.cooperative.genesis.grants.slice(0, 1);
  const { value: first } = await answerOf(
    cluster,
    at(ann).council.propose({ kind: 'grant', grants }),
  );
  await run(cluster, 1_000);
  const heal = cut([ann], [ben]);
  await vote(ben, first);
  await withdraw(ann, first);
  isUpgraded = true;
  for (const steward of [ann, ben]) cluster.crash(steward);
  heal();
  for (const steward of [ann, ben]) await cluster.start(steward);
  await run(cluster, 10_000);

  const id = await grant(ann, 300);
  await run(cluster, 1_000);
  await vote(ben, id);
  expect(await lines(ann)).toMatch(/earlier votes block number 1.*council reopen/s);
  for (const steward of [ann, ben]) await ask(steward, 'reopen', { anyway: true });
  expect([await accepted(), evidence()]).toEqual([[1], []]);
  expect(await lines(ben)).toMatch(/^last .*300\.00/m);
});

describe('split direct votes', () => {
  /** Ann and Ben vote against the others. Then those in `upgraded` can order. */
  const split = async (
    seed: string,
    upgraded: readonly number[],
    others: number[] = [cleo, dan],
  ) => {
    let current: readonly number[] = [];
    const layersOf = directWhere((index) => !current.includes(index));
    const cluster = await startCluster(seed, 5, { stewards: 4, names, layersOf });
    const council = over(cluster);
    await run(cluster, 2_000);
    const ids = [];
    for (const [at, side] of [[ann, ben], others].entries()) {
      const grants = cluster.cooperative.genesis.grants.slice(at, at + 1);
      const id = await answerOf(
        cluster,
        council.at(side[0]!).council.propose({ kind: 'grant', grants }),
      );
      if (!id.ok) throw new Error(id.reason);
      await run(cluster, 1_000);
      for (const steward of side)
        await answerOf(cluster, council.at(steward).council.vote(id.value));
      ids.push(id.value);
    }
    await run(cluster, 1_000);
    current = upgraded;
    for (const steward of [ann, ben, cleo, dan]) cluster.crash(steward);
    for (const steward of upgraded) await cluster.start(steward);
    await run(cluster, 10_000);
    return { cluster, ids, ...council };
  };

  test('are reopened when every steward has agreed', async () => {
    const { ids, at, ask, vote, lines, accepted } = await split('2:2', [ann, ben, cleo, dan]);
    expect(await lines(ann)).toMatch(/undecidable.*council reopen/s);
    const warning = expect.stringMatching(/hidden certificate/);
    expect(await ask(ann, 'reopen')).toMatchObject({
      status: 'reopen_unconfirmed',
      reason: warning,
    });
    await vote(cleo, ids[0]!);
    for (const steward of [ann, ben, cleo]) await ask(steward, 'reopen', { anyway: true });
    expect(await ask(ann, 'reopen', { anyway: true })).toMatchObject({
      status: 'already_reopened',
    });
    expect(await accepted()).toEqual([0]);
    await ask(dan, 'reopen', { anyway: true });
    expect(await accepted()).toEqual([1]);
    expect(at(ann).council.view().evidence).toEqual([]);
    expect(await lines(cleo)).toContain('yours was not chosen');
    expect(await ask(ann, 'reopen', { anyway: true })).toMatchObject({
      status: 'council_not_blocked',
    });
  });

  test('are not reopened on advice while the last steward can decide', async () => {
    const { ids, ask, vote, lines, accepted } = await split('2:1', [ann, ben, cleo, dan], [cleo]);
    expect(await lines(ann)).toContain(
      `dan can decide it with: npm run node council vote ${ids[0]!.slice(0, 16)}`,
    );
    // The other proposal gets a quorum of approvals, but dan's node keeps its ballot for the one that can win.
    for (const steward of [ann, ben]) await vote(steward, ids[1]!);
    expect(await accepted()).toEqual([0]);
    expect(await lines(ann)).not.toMatch(/reopen|waits for the node/);
    expect(await ask(ann, 'reopen')).toMatchObject({
      reason: expect.stringContaining('without a risk'),
    });
    await vote(dan, ids[0]!);
    expect(await accepted()).toEqual([1]);
  });

  test('are no ballots for a steward who has agreed to reopen, and is then cut off', async () => {
    const { cluster, ids, ask, cut, vote, status, accepted } = await split(
      'cut',
      [ann, ben, cleo, dan],
      [cleo],
    );
    await ask(dan, 'reopen', { anyway: true });
    await run(cluster, 1_000);
    const heal = cut([dan], [ann, ben, cleo, eve]);
    for (const steward of [ann, ben, cleo]) await ask(steward, 'reopen', { anyway: true });
    await vote(dan, ids[0]!);
    for (const steward of [ann, ben]) await vote(steward, ids[1]!);
    expect(await accepted()).toEqual([1, 0]);
    heal();
    expect(await accepted(60_000)).toEqual([1]);
    expect(await status(dan)).toMatchObject({ broken: null, last: { id: ids[1] } });
  });

  test('are reopened without a lost steward, if the others say how many they are', async () => {
    const left = [ann, ben, cleo];
    const { ids, ask, vote, accepted } = await split('lost', left);
    expect(await ask(ann, 'reopen', { anyway: true, quorum: 2 })).toMatchObject({
      status: 'usage',
    });
    for (const steward of left) await ask(steward, 'reopen', { anyway: true });
    await vote(cleo, ids[0]!);
    expect(await accepted()).toEqual([0]);
    for (const steward of left) await ask(steward, 'reopen', { anyway: true, quorum: 3 });
    expect(await accepted()).toEqual([1]);
  });
});
