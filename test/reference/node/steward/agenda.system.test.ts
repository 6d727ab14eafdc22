/** What leaves the agenda without a certificate: withdrawn proposals, lists with an old key, covered checkpoints. */
import { describe, expect, test } from 'vitest';
import { createSigner } from '#reference/layers/records/signer.ts';
import { run, startCluster } from '#test/support/clusters.ts';
import { ann, ben, cleo, dan, eve, names, over, start } from '#test/support/stewards.ts';

const saying = (status: string, text: string) => ({
  status,
  reason: expect.stringContaining(text),
});

describe('a withdrawal', () => {
  test('ends a proposal and its approvals, and the same can be proposed again', async () => {
    const { cluster, grant, vote, withdraw, ask, lines, status, accepted } = await start(
      'typo',
      4,
      4,
    );
    const id = await grant(ann, 900);
    await run(cluster, 1_000);
    expect(await lines(ben)).toContain(
      new Date(cluster.scheduler.now()).toISOString().slice(0, 10),
    );
    await vote(ben, id);
    expect(await ask(ben, 'withdraw', { id })).toMatchObject(
      saying('not_the_proposer', 'only ann'),
    );
    await withdraw(ann, id);
    await run(cluster, 1_000);
    expect(await ask(cleo, 'vote', { id })).toMatchObject(saying('proposal_not_open', 'withdrawn'));
    expect(await lines(cleo)).toMatch(/no open proposal\n\w+ was withdrawn by ann[^\n]*$/);
    const again = await grant(ann, 900);
    await run(cluster, 1_000);
    await vote(cleo, again);
    expect(await accepted()).toEqual([0]);
    await vote(ben, again);
    expect(await status(ben)).toMatchObject({ accepted: 1, last: { id: again }, withdrawn: [] });
  });

  test('wins against a vote that crosses it, however often, and the next decision is certified', async () => {
    const { cluster, grant, vote, withdraw, cut, status, accepted, evidence } = await start(
      'cross',
      2,
      2,
    );
    for (const [turn, proposer] of [ann, ben, ann, ben].entries()) {
      const id = await grant(proposer, 900 + turn);
      await run(cluster, 1_000);
      const heal = cut([ann], [ben]);
      await withdraw(proposer, id);
      await vote(1 - proposer, id);
      heal();
      expect(await accepted(60_000)).toEqual([0]);
      expect(await status(ann)).toMatchObject({ open: [], ordering: { awaited: null } });
    }
    const id = await grant(ann, 200);
    await run(cluster, 1_000);
    await vote(ben, id);
    expect([await accepted(), evidence()]).toEqual([[1], []]);
    expect(await status(ann)).toMatchObject({ last: { id }, open: [], notChosen: [] });
  });

  test('loses against a quorum that lacks it, as the proposer is told', async () => {
    const { cluster, grant, vote, withdraw, cut, status, accepted } = await start('late', 3, 3);
    const id = await grant(ann, 900);
    await run(cluster, 1_000);
    const heal = cut([ann], [ben, cleo]);
    expect((await withdraw(ann, id)).notes.join()).toContain('nodes of 2 other stewards');
    await vote(ben, id);
    heal();
    expect(await accepted(60_000)).toEqual([1]);
    expect(await status(ann)).toMatchObject({ last: { id }, withdrawn: [] });
  });

  test('is refused when a quorum has approved', async () => {
    const { cluster, grant, vote, ask, session } = await start('too late', 3, 2);
    for (const steward of [ann, ben]) cluster.crash(steward);
    const id = await session(ann, () => grant(ann, 900));
    await session(ben, () => vote(ben, id));
    expect(await session(ann, () => ask(ann, 'withdraw', { id }))).toMatchObject(
      saying('proposal_not_open', 'too late'),
    );
  });

  test('that is repeated takes no proposal of another steward with it', async () => {
    const { cluster, grant, withdraw, accepted } = await start('again', 4, 4);
    await withdraw(dan, await grant(dan, 900));
    for (const steward of [ann, ben]) {
      const id = await grant(dan, 900);
      await run(cluster, 1_000);
      expect(await grant(steward, 900)).not.toBe(id);
      if (steward === ann) await withdraw(dan, id);
    }
    expect(await accepted()).toEqual([1]);
  });

  test("turns an approval of another steward's decision off three times at most", async () => {
    const { cluster, grant, vote, withdraw, status } = await start('on and off', 4, 4);
    for (let count = 0; count < 4; count++) await withdraw(dan, await grant(dan, 900));
    await run(cluster, 1_000);
    const id = await grant(ann, 900);
    await run(cluster, 1_000);
    await grant(dan, 900);
    expect((await status(dan)).open).toMatchObject([{ id, votes: ['ann'] }]);
    await vote(dan, id);
    expect((await status(dan)).open[0]!.votes).toContain('dan');
  });

  test("leaves another steward's equal proposal open, with the approvals of the others", async () => {
    const { grant, vote, withdraw, cut, status, accepted } = await start('equal', 5, 5);
    const heal = cut([ann, cleo], [ben, dan, eve]);
    const [own, other] = [await grant(ann, 900), await grant(ben, 900)];
    heal();
    expect(await accepted()).toEqual([0]);
    await vote(cleo, own);
    expect(await accepted()).toEqual([0]);
    expect((await withdraw(ann, own)).notes[0]).toContain('ben has proposed the same');
    const { open } = await status(ann);
    expect(open.map(({ id, votes }) => [id, votes.toSorted()])).toEqual([[other, ['ben', 'cleo']]]);
  });
});

describe('a list of stewards with an old key', () => {
  const newKey = createSigner(new Uint8Array(32).fill(7)).did;
  const replacement = { kind: 'replace', replaces: 'cleo', account: newKey };
  const list = { kind: 'stewards', stewards: ['ann', 'ben', 'cleo'], quorum: 2 };
  const invalid = saying('decision_invalid', 'old key of cleo');

  test('is neither proposed nor approved, and the same words elect the new key later', async () => {
    const { cluster, at, propose, vote, ask, lines, status } = await start('lost', 3, 3);
    const oldKey = at(cleo).did;
    cluster.crash(cleo);
    const early = await propose(ann, list);
    const id = await propose(ann, replacement);
    await run(cluster, 1_000);
    expect(await ask(ben, 'propose', { ...list, anyway: true })).toMatchObject(invalid);
    expect(await ask(ben, 'vote', { id: early, anyway: true })).toMatchObject(invalid);
    expect(await lines(ben)).toContain('would elect an old key');
    await vote(ben, id);
    await run(cluster, 10_000);
    expect(await status(ben)).toMatchObject({ open: [], passedOver: [{ id: early }] });
    expect(await ask(ann, 'propose', { ...list, stewards: ['ann', oldKey] })).toMatchObject(
      invalid,
    );
    expect(await lines(ben)).toContain('cleo (replaced) is still a steward');
    const late = await propose(ann, list);
    await run(cluster, 1_000);
    await vote(ben, late);
    expect(at(ben).council.view().office.stewards).toContain(newKey);
  });

  test.each([
    [3, 'certified', 0],
    [3, 'withdrawn', 1],
    [4, 'certified', 0],
  ])(
    'that %i approve across a cut waits until the replacement is %s',
    async (stewards, end, epoch) => {
      // Cleo has announced nothing, so the list uses up Ann's binding proposal.
      const cluster = await startCluster('race', 4, { stewards, names: names.slice(0, 4) });
      const { propose, vote, withdraw, cut, status, accepted } = over(cluster);
      const others = [ben, dan].slice(0, stewards - 2);
      cluster.crash(cleo);
      await run(cluster, 2_000);
      const early = await propose(ann, list);
      await run(cluster, 1_000);
      const heal = cut([ann], [ben, dan]);
      const id = await propose(ann, replacement);
      for (const steward of others) await vote(steward, early);
      heal();
      expect(await accepted(60_000)).toEqual([0]);
      if (end === 'withdrawn') await withdraw(ann, id);
      else for (const steward of others) await vote(steward, id);
      await run(cluster, 30_000);
      expect(await status(ben)).toMatchObject({ epoch, open: [] });
    },
  );

  test.each([3, 4])('is no veto of one of %i stewards against her removal', async (stewards) => {
    const { cluster, propose, ask, status, lines } = await start('veto', stewards, stewards);
    const others = { ...list, stewards: names.slice(1, stewards) };
    const unconfirmed = saying('decision_invalid', '"anyway"');
    await propose(ann, replacement);
    await run(cluster, 1_000);
    expect(await ask(ben, 'propose', others)).toMatchObject(unconfirmed);
    const id = await propose(ben, { ...others, anyway: true });
    await run(cluster, 1_000);
    expect(await lines(cleo)).toContain(`${id.slice(0, 16)} waits for the vote`);
    expect(await ask(cleo, 'vote', { id })).toMatchObject(unconfirmed);
    for (let steward = cleo; steward < stewards; steward++)
      await ask(steward, 'vote', { id, anyway: true });
    await run(cluster, 5_000);
    expect(await status(ben)).toMatchObject({ stewards: others.stewards });
  });
});

describe('an older checkpoint', () => {
  test.each(['hours', 'eur'])(
    'in %s is skipped, also if it shares a head with the newest',
    async (currency) => {
      const { cluster, at, propose, vote, status, lines, accepted } = await start('queue', 3, 2);
      const added = await propose(ann, {
        kind: 'currency',
        name: 'eur',
        baseline: '10',
        cap: '20',
      });
      await run(cluster, 1_000);
      await vote(ben, added);
      expect(await accepted()).toEqual([2]);
      const to = at(ben).did;
      cluster.crash(ben);
      let id = '';
      for (const payer of [cleo, ann, ann]) {
        void at(payer).pay({ currency, to, amount: 1n });
        await run(cluster, 3_000);
        id = await propose(ann, { kind: 'checkpoint', currency });
      }
      await run(cluster, 1_000);
      expect(await status(cleo)).toMatchObject({ open: [{ id }], covered: 2 });
      await cluster.start(ben);
      expect(await accepted()).toEqual([3]);
      expect(await status(cleo)).toMatchObject({ last: { id }, open: [], covered: 0 });
      expect(await lines(ann)).toMatch(/no open proposal$/);
    },
  );

  test('is not skipped if it decides a fork', async () => {
    const { cluster, at, propose, status } = await start('fork', 3, 2);
    cluster.crash(ben);
    cluster.pay(cleo, ann, 1n);
    await run(cluster, 3_000);
    void at(cleo).freeze();
    await run(cluster, 3_000);
    const [branch] = at(ann).conflicts('ledger:hours')[0]!.conflict.children;
    const deciding = await propose(ann, { kind: 'checkpoint', deciding: [branch!] });
    for (const amount of [1n, 2n, 3n]) cluster.pay(ann, ben, amount);
    await run(cluster, 3_000);
    const plain = await propose(ann, { kind: 'checkpoint' });
    await run(cluster, 1_000);
    expect((await status(ann)).open).toMatchObject([{ id: deciding }, { id: plain }]);
  });
});
