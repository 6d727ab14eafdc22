/** Councils in which Ben runs a release, and the others run this version. */
import { expect, test } from 'vitest';
import type { RecordId } from '#contracts/identifiers.ts';
import { createSigner } from '#reference/layers/records/signer.ts';
import { answerOf, run } from '#test/support/clusters.ts';
import { startMixed } from '#test/support/mixed.ts';
import { ORDERING_RELEASES, VERSIONS, type Version } from '#test/support/released.ts';
import { ann, ben, cleo, names, over } from '#test/support/stewards.ts';
import { describeSampled, isFirstOrLast } from '#test/support/variants.ts';

/** Ann and Ben have certified one grant. */
const council = async (version: Version, stewards: number, away: readonly number[] = []) => {
  const isOld = (index: number) => index === ben;
  const mixed = await startMixed('councils', 4, {
    stewards,
    names: names.slice(0, 4),
    isOld,
    version,
  });
  const { cluster } = mixed;
  const asked = over(cluster);
  for (const steward of away) cluster.crash(steward);
  await run(cluster, 2_000);
  const benVotes = async (id: string) => {
    await run(cluster, 1_000);
    return (await answerOf(cluster, asked.at(ben).council.vote(id as RecordId))).ok;
  };
  await benVotes(await asked.grant(ann, 150));
  expect(await asked.accepted()).toEqual([1]);
  return { ...mixed, ...asked, benVotes };
};

describeSampled(VERSIONS, isFirstOrLast)('with a steward of %s', (version) => {
  const canOrder = ORDERING_RELEASES.includes(version);
  const knowsWithdrawals = VERSIONS.indexOf(version) >= VERSIONS.indexOf('80a13833');

  test.each([2, 3])('two of %i settle entries and admit a member', async (stewards) => {
    const { cluster, at, propose, benVotes, accepted, brokenLaws, evidence } = await council(
      version,
      stewards,
      [cleo],
    );
    cluster.pay(ann, ben, 1n);
    await run(cluster, 2_000);
    await propose(ann, { kind: 'checkpoint' });
    expect(await accepted(60_000)).toEqual([2]);
    const account = createSigner(new Uint8Array(32).fill(7)).did;
    await benVotes(await propose(ann, { kind: 'member', account, name: 'Fay' }));
    await run(cluster, 60_000, 500);
    // The first release knows no notices, so its steward votes for the credit by hand.
    for (const { record } of at(ben).council.view().open) await benVotes(record.id);
    expect([await accepted(), evidence(), await brokenLaws()]).toEqual([[4], [], []]);
  });

  test('a second proposal is seen, or is named as hidden and can be proposed again', async () => {
    const { grant, benVotes, lines, accepted, status } = await council(version, 3, [cleo]);
    const [first, second] = [await grant(ann, 200), await grant(ann, 300)];
    expect(/so ben.* upgrade to see it/.test(await lines(ann))).toBe(!canOrder);
    await benVotes(first);
    expect(await accepted()).toEqual([2]);
    expect((await lines(ann)).includes('propose it again')).toBe(!canOrder);
    expect(await benVotes(canOrder ? second : await grant(ann, 300))).toBe(true);
    expect(await accepted()).toEqual([3]);
    expect(await status(ann)).toMatchObject({ open: [], evidence: [] });
  });

  test('his vote certifies no withdrawn proposal, and the council goes on', async () => {
    // Ann needs Ben's node if it can order. If not, his one vote is used up, and she needs Cleo.
    const { cluster, grant, withdraw, vote, benVotes, accepted, status, brokenLaws } =
      await council(version, 3, canOrder ? [cleo] : []);
    const typo = await grant(ann, 900);
    const { notes } = await withdraw(ann, typo);
    expect(notes.join().includes('not to vote for it: ben')).toBe(!knowsWithdrawals);
    expect(await benVotes(typo)).toBe(!knowsWithdrawals);
    expect(await accepted()).toEqual([1]);
    for (const number of [2, 3, 4]) {
      const id = await grant(ann, 100 * number);
      await run(cluster, 1_000);
      await (canOrder ? benVotes(id) : vote(cleo, id));
      expect(await accepted(60_000)).toEqual([number]);
      expect(await status(ann)).toMatchObject({ last: { id }, open: [], evidence: [] });
    }
    expect(await brokenLaws()).toEqual([]);
  });
});

test('if a direct vote for a withdrawn checkpoint leaves no quorum, the advice of status works', async () => {
  const { cluster, propose, grant, withdraw, ask, lines, accepted } = await council('ca7307d', 3, [
    cleo,
  ]);
  cluster.pay(ann, ben, 1n);
  await run(cluster, 2_000);
  const id = (await propose(ann, { kind: 'checkpoint' })).slice(0, 16);
  await withdraw(ann, id);
  await grant(ann, 300);
  expect(await accepted(60_000)).toEqual([1]);
  expect(await lines(ann)).toMatch(
    new RegExp(`vote ${id} anyway.*waits for the vote of cleo\n`, 's'),
  );
  expect(await ask(ann, 'vote', { id })).toMatchObject({ status: 'proposal_not_open' });
  await ask(ann, 'vote', { id, anyway: true });
  expect(await accepted()).toEqual([2]);
});

test('with direct votes, a new steward helps to finish a notice that her predecessor voted for', async () => {
  const { cluster, at, propose, accepted, brokenLaws } = await council('ca7307d', 2);
  const benVotes = async (id: string) => {
    await run(cluster, 200);
    await answerOf(cluster, at(ben).council.vote(id as RecordId));
  };
  const account = createSigner(new Uint8Array(32).fill(7)).did;
  await benVotes(await propose(ann, { kind: 'member', account, name: 'Fay' }));
  await benVotes(
    await propose(ann, { kind: 'stewards', stewards: ['ben', 'cleo'], quorum: 2, anyway: true }),
  );
  expect([await accepted(60_000), await brokenLaws()]).toEqual([[4], []]);
  const kinds = at(cleo)
    .council.certificates()
    .map(({ proposal }) => proposal.body.decision.kind);
  expect(kinds).toEqual(['grant', 'ruling', 'stewards', 'grant']);
});
