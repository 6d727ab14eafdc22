/** What the stewards have begun, and what is not finished when the stewards change. */
import { describe, expect, test } from 'vitest';
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import { BASELINE_DEFAULT, CAP_DEFAULT } from '#contracts/genesis.ts';
import type { RecordId } from '#contracts/identifiers.ts';
import { readSettings } from '#reference/config.ts';
import { givenName } from '#reference/layers/council/names.ts';
import { noticeOf } from '#reference/layers/council/notices.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { createSigner } from '#reference/layers/records/signer.ts';
import { createNode } from '#reference/node/node.ts';
import { CURRENCY, TOPIC } from '#reference/sim/founding.ts';
import { answerOf, run, startCluster } from '#test/support/clusters.ts';
import { ann, ben, cleo, dan, eve, names, over, start } from '#test/support/stewards.ts';

describe('a grant that Dan proposes again after a change of stewards', () => {
  /** Ann has proposed the grant to four stewards, and Ben has voted. Now four of five decide. */
  const proposedAgain = async ({ isWithdrawn = false } = {}) => {
    const stewards = await start('proposed again', 5, 4);
    const { cluster, grant, propose, vote, withdraw, accepted } = stewards;
    const first = await grant(ann, 900);
    await run(cluster, 1_000);
    await vote(ben, first);
    if (isWithdrawn) await withdraw(ann, first);
    const list = await propose(ann, { kind: 'stewards', stewards: names, quorum: 4 });
    await run(cluster, 1_000);
    for (const steward of [ben, cleo]) await vote(steward, list);
    expect(await accepted(2_000)).toEqual([1]);
    const id = await grant(dan, 900);
    await run(cluster, 1_000);
    const openAfter = async (steward: number, withdrawn: string) => {
      await withdraw(steward, withdrawn);
      await run(cluster, 1_000);
      return (await stewards.status(eve)).open;
    };
    return { ...stewards, id, openAfter };
  };

  test.each(['votes', 'proposes'])('survives his withdrawal if Ann %s again', async (how) => {
    const { id, ask, vote, openAfter, accepted, evidence } = await proposedAgain();
    const wish = { kind: 'grant', accounts: ['ann'], baseline: '900', cap: '999' };
    await vote(cleo, id);
    const answer = await (how === 'votes' ? ask(ann, 'vote', { id }) : ask(ann, 'propose', wish));
    const open = await openAfter(dan, id);
    // Ben's vote has ended with the old stewards, and Dan's with his proposal.
    expect(open.map(({ by, votes }) => [by, votes.toSorted()])).toEqual([['ann', ['ann', 'cleo']]]);
    expect(JSON.stringify(answer)).toContain(`your proposal ${open[0]!.id.slice(0, 16)}`);
    for (const steward of [ben, eve]) await vote(steward, open[0]!.id);
    expect([await accepted(5_000), evidence()]).toEqual([[2], []]);
  });

  test('has the vote of Ann if his withdrawal arrives between her two signatures', async () => {
    const { cluster, at, id, status, withdraw, cut } = await proposedAgain();
    cut([dan], [ann, ben, cleo, eve]);
    await withdraw(dan, id);
    const withdrawal = JSON.parse([...cluster.places[dan]!.exported(COUNCIL_TOPIC)].at(-1)!);
    const voted = at(ann).council.vote(id as RecordId);
    void at(ann).imported(COUNCIL_TOPIC, [withdrawal]);
    expect(await answerOf(cluster, voted)).toMatchObject({ ok: true });
    expect(await status(ann)).toMatchObject({
      open: [{ by: 'ann', votes: ['ann'] }],
      withdrawn: [{ id }],
    });
  });

  test('ends when both have withdrawn it', async () => {
    const { id, vote, openAfter } = await proposedAgain();
    await vote(ann, id);
    const [renewed] = await openAfter(dan, id);
    expect(await openAfter(ann, renewed!.id)).toEqual([]);
  });

  test.each([
    ['had only voted', ben, false],
    ['had withdrawn it', ann, true],
  ])('ends with his withdrawal if the voter %s', async (_, voter, isWithdrawn) => {
    const { id, vote, openAfter } = await proposedAgain({ isWithdrawn });
    expect((await vote(voter, id)).notes).toEqual([]);
    expect(await openAfter(dan, id)).toEqual([]);
  });
});

const account = createSigner(new Uint8Array(32).fill(7)).did;
const credit = { currency: CURRENCY, baseline: BASELINE_DEFAULT, cap: CAP_DEFAULT };

test.each([
  ['a new member', ['grant']],
  ['a replaced key', ['checkpoint', 'ruling', 'grant']],
])('the successor of a single steward finishes %s', async (matter, steps) => {
  // Ann's node takes no step by itself, like one that she stops right after her vote.
  const programOf =
    (index: number): typeof createNode =>
    (options) =>
      createNode({ ...options, settings: readSettings({ councilVotes: index === ann ? 0 : 1 }) });
  const cluster = await startCluster('successor', 3, { stewards: 1, programOf });
  const { at, accepted } = over(cluster);
  cluster.pay(ann, cleo, 5n);
  await run(cluster, 1_000);
  const fact =
    matter === 'a new member'
      ? { names: [{ ...givenName({ account, name: 'Fay' }) }], credit }
      : { replaces: at(cleo).did, account };
  const notice = noticeOf(referenceLayers.content(), TOPIC, account, fact);
  const list = { kind: 'stewards', stewards: [at(ben).did], quorum: 1 } as const;
  for (const decision of [notice, list]) {
    const { council } = at(ann);
    const proposed = await answerOf(cluster, council.propose(decision));
    if (!proposed.ok) throw new Error(proposed.reason);
    await answerOf(cluster, council.vote(proposed.value));
  }

  await accepted();
  const { council } = at(ben);
  const kinds = council.certificates().map(({ proposal }) => proposal.body.decision.kind);
  expect(kinds).toEqual(['ruling', 'stewards', ...steps]);
});
