/** One liar of four tries to keep decisions from being certified, with records that are well formed. */
import { expect, test } from 'vitest';
import { COUNCIL_TOPIC, type Decision } from '#contracts/certificates.ts';
import type { Json, RecordId } from '#contracts/identifiers.ts';
import { epochOf, type CouncilDraft, type Step } from '#contracts/ordering.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { noticeOf, NO_DISPUTE } from '#reference/layers/council/notices.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { createSigner } from '#reference/layers/records/signer.ts';
import { TOPIC } from '#reference/sim/cluster.ts';
import { answerOf, run, startCluster } from '#test/support/clusters.ts';
import { createLiar } from '#test/support/liar.ts';
import { ann, ben, cleo, dan, eve, names, over } from '#test/support/stewards.ts';

const content = referenceLayers.content();
const newKey = createSigner(new Uint8Array(32).fill(7)).did;

/** Dan has announced ordering. From then on he signs what the test says. The `absent` stewards have signed nothing. */
const withLiar = async (seed: string, absent: readonly number[] = []) => {
  const cluster = await startCluster(seed, 5, { stewards: 4, names });
  for (const steward of absent) cluster.crash(steward);
  await run(cluster, 5_000);
  const stewards = { cluster, ...over(cluster) };
  const { at, propose, vote } = stewards;
  const place = cluster.places[dan]!;
  const held = [...place.exported(COUNCIL_TOPIC)].map((line) => JSON.parse(line) as SignedRecord);
  let last = held.findLast(({ author }) => author === place.did)!;
  cluster.crash(dan);
  const liar = createLiar(cluster, place);
  const { sign } = referenceLayers.records({ content, network: cluster.cooperative.id });
  const say = (draft: CouncilDraft): RecordId => {
    const { network, topic, author, timestamp, sequence, id: previous } = last;
    last = sign(
      {
        ...draft,
        network,
        topic,
        author,
        timestamp,
        sequence: sequence + 1,
        previous,
        parents: [],
      },
      place.signer,
    );
    cluster.signed(last.id);
    const records = [last as unknown as Json];
    for (const to of cluster.places.slice(0, dan))
      liar.tell(to, [{ type: 'announce', topic, records, ids: [] }]);
    return last.id;
  };
  const next = () => at(ann).council.view().next;
  return {
    ...stewards,
    next,
    say,
    forgeProposal: (epoch: number, decision: Decision) =>
      say({ kind: 'icn/proposal/1', body: { epoch, ...next(), decision } }),
    forgeVote: (step: Step, index: number, proposal: RecordId) =>
      say({
        kind: 'icn/vote/1',
        body: { epoch: epochOf({ step, index }), number: next().number, proposal },
      }),
    /** Returns in the moment in which all honest stewards have the certificate. */
    async decide(wish: Json) {
      const { number } = next();
      const id = await propose(ann, wish);
      await run(cluster, 500);
      await vote(ben, id);
      void at(cleo).council.vote(id as RecordId);
      const isCertified = () =>
        [ann, ben, cleo].every((each) => at(each).council.view().accepted >= number);
      for (let step = 0; step < 2_000 && !isCertified(); step++) await run(cluster, 2, 2);
    },
  };
};

test('by taking every number with a new checkpoint', async () => {
  const { cluster, at, next, forgeProposal, forgeVote, decide } = await withLiar('checkpoints');
  cluster.pay(eve, ann, 1n);
  await decide({ kind: 'currency', name: 'eur', baseline: '10', cap: '20' });
  const { council } = at(ann);
  let taken = 0;
  for (let step = 0; step < 500 && council.promised().length > 0; step++) {
    const checkpoint = council.checkpoint([]);
    if (checkpoint.ok && next().number > taken) {
      taken = next().number;
      forgeVote('prevote', 0, forgeProposal(0, checkpoint.value));
      cluster.pay(eve, ann, 1n);
    }
    await run(cluster, 10, 10);
  }
  const kinds = council.certificates().map(({ proposal }) => proposal.body.decision.kind);
  expect(kinds.join(' ')).toMatch(/^ruling (checkpoint ){1,3}grant$/);
});

test('by proposing the next step itself, in a form that nobody can approve', async () => {
  const { cluster, at, propose, status, next, forgeProposal, decide } = await withLiar('decoy');
  await decide({ kind: 'currency', name: 'eur', baseline: '10', cap: '20' });
  await run(cluster, 5_000);
  const old = at(eve).did;
  await answerOf(cluster, at(ann).pay({ currency: 'eur', to: old, amount: 500n }));
  await run(cluster, 1_000);
  await propose(ann, { kind: 'checkpoint', currency: 'eur' });
  await run(cluster, 3_000);
  const accounts = [
    { account: newKey, debit: '500' },
    { account: old, credit: '500' },
  ];
  const reason = `certificate ${next().number} replaces ${old} by ${newKey}: its balance moves`;
  const decision = { kind: 'ruling', topic: 'ledger:eur', dispute: NO_DISPUTE, accounts, reason };
  const notice = noticeOf(content, TOPIC, old, { currency: 'eur', decision });
  const decoy = forgeProposal(epochOf({ step: 'by_person', index: 0 }), {
    ...notice,
    dispute: 'f'.repeat(64) as RecordId,
  });
  await decide({ kind: 'replace', replaces: 'eve', account: newKey });
  await run(cluster, 10_000, 200);
  expect((await status(ann)).replacements).toMatchObject([{ step: 'done' }]);
  const { council } = at(ann);
  expect(
    council.certificates().flatMap(({ proposal }) => council.motionsOf(proposal.id)),
  ).toContain(decoy);
});

test('by approving the motions of nodes, so that they stay on the agenda', async () => {
  const { cluster, at, cut, status, forgeVote, decide } = await withLiar('stale');
  cluster.pay(eve, ann, 5n);
  await run(cluster, 2_000);
  await decide({ kind: 'replace', replaces: 'eve', account: newKey });
  // Each node proposes another checkpoint.
  const heals = [cut([ann], [ben, cleo, eve]), cut([ben], [cleo, eve]), cut([cleo], [eve])];
  for (const steward of [ann, ben, cleo]) cluster.pay(steward, eve, 1n);
  await run(cluster, 5_000);
  const motions = [ann, ben, cleo].map((steward) => at(steward).council.view().open[0]!.record.id);
  for (const [index, id] of motions.entries()) forgeVote('by_person', index, id);
  // Ann is linked last, so her checkpoint loses.
  for (const heal of heals.toReversed()) {
    heal();
    await run(cluster, 20_000, 500);
  }
  const { replacements, passedOver } = await status(ann);
  expect([replacements[0]?.step, passedOver.length]).toEqual(['done', 2]);
  // A node goes on proposing, although its own motion has lost.
  const records = [...cluster.places[ann]!.exported(COUNCIL_TOPIC)].map(
    (line) => JSON.parse(line) as SignedRecord<'icn/proposal/1'>,
  );
  const later = records.filter(
    ({ kind, body }) => kind === 'icn/proposal/1' && body.number > 2 && body.epoch > 0,
  );
  expect(passedOver.map(({ by }) => by)).toContain('ann');
  expect(later.map(({ author }) => author)).toContain(at(ann).did);
});

test.each(['alone', 'with all'])(
  'by withdrawing a value that is locked on its direct vote, and reopening %s',
  async (how) => {
    const { cluster, at, cut, say, forgeProposal, forgeVote, session, vote, ask, grant, accepted } =
      await withLiar('lock');
    const agree = async (steward: number) =>
      how === 'with all' && ask(steward, 'reopen', { anyway: true });
    const grants = cluster.cooperative.genesis.grants.slice(0, 1);
    const proposal = forgeProposal(0, { kind: 'grant', grants });
    say({ kind: 'icn/vote/1', body: { epoch: 0, number: 1, proposal } });
    forgeVote('reopening', 4, NO_DISPUTE);
    await run(cluster, 2_000);
    for (const steward of [ben, cleo]) await agree(steward);
    await run(cluster, 1_000);
    const heal = cut([cleo], [ann, ben, eve]);
    for (const steward of [ann, ben]) cluster.crash(steward);
    for (const steward of [ann, ben]) await session(steward, () => vote(steward, proposal));
    // Ann's node counts the direct vote, and precommits.
    await session(ann, async () => {
      forgeVote('reopening', 3, NO_DISPUTE);
      await run(cluster, 1_000);
      forgeVote('withdrawal', 0, proposal);
      await run(cluster, 1_000);
      await agree(ann);
    });
    expect(at(eve).council.view()).toMatchObject({ accepted: 0, withdrawn: [{}] });
    heal();
    for (const steward of [ben, ann]) await cluster.start(steward);
    await run(cluster, 60_000, 500);
    const id = await grant(cleo, 300);
    await run(cluster, 1_000);
    for (const steward of [ann, ben]) await vote(steward, id);
    expect(await accepted(60_000)).toEqual([2]);
  },
);

test('by copying a replacement, and withdrawing the copy that the stewards have approved', async () => {
  const { cluster, at, ask, status, forgeProposal, forgeVote } = await withLiar('copy', [cleo]);
  const replaces = at(eve).did;
  const notice = noticeOf(content, TOPIC, replaces, { replaces, account: newKey });
  await answerOf(cluster, at(ann).council.propose(notice));
  const copy = forgeProposal(0, notice);
  await run(cluster, 1_000);
  for (const steward of [ann, ben]) await answerOf(cluster, at(steward).council.vote(copy));
  forgeVote('withdrawal', 0, copy);
  await run(cluster, 1_000);
  expect((await status(ben)).open).toMatchObject([{ by: 'ann', votes: { length: 2 } }]);
  const list = { kind: 'stewards', stewards: names, quorum: 4, anyway: true };
  expect(await ask(ben, 'propose', list)).toMatchObject({ status: 'decision_invalid' });
});
