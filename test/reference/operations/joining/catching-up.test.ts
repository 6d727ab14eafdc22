/** A node that joins late, or returns, catches up within the limits of its peer and refuses nothing true. */
import { describe, expect, it } from 'vitest';
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import { readSettings } from '#reference/config.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { createPacing } from '#reference/node/peers/pacing.ts';
import { councilPartsOf } from '#reference/node/topics/council-parts.ts';
import { requestToJoin } from '#reference/operations/joining/requests.ts';
import { createCluster, TOPIC } from '#reference/sim/cluster.ts';
import { grantFor } from '#reference/sim/founding.ts';
import { createScheduler } from '#reference/sim/scheduler.ts';
import { answerOf, nodeOf, run, runUntil } from '#test/support/clusters.ts';

const FAULTS = ['record_not_permitted', 'pull_timed_out', 'rate_exceeded', 'response_unsolicited'];
const LATE = 5;

/** Five members, each the steward in turn. The sixth place knows only the first, and has not started. */
const afterFourElections = async (seed: string, { isAdmitted = false, payments = 1 } = {}) => {
  const cluster = createCluster({
    seed,
    nodes: 6,
    unlisted: 1,
    settings: readSettings(),
    layersOf: () => referenceLayers,
    dials: (from, to) => to === 0 && from > 0,
  });
  const at = (index: number) => nodeOf(cluster.places[index]);
  const decide = async (steward: number, decision) => {
    const proposed = await answerOf(cluster, at(steward).council.propose(decision));
    expect(proposed.reason).toBeUndefined();
    await answerOf(cluster, at(steward).council.vote(proposed.value));
    await run(cluster, 1_000);
  };
  for (let index = 0; index < LATE; index++) await cluster.start(index);
  await run(cluster, 1_000);
  for (let steward = 1; steward < LATE; steward++) {
    const { did } = at(steward);
    await decide(steward - 1, { kind: 'stewards', stewards: [did], quorum: 1 });
    await decide(steward, { kind: 'grant', grants: [{ ...grantFor(did), baseline: 15_000 }] });
    for (let count = 0; count < payments; count++) cluster.pay(steward, 0, 1n);
    await answerOf(cluster, at(steward).attest(at(0).did, 0.5, 30));
  }
  const { did } = cluster.places[LATE]!;
  const admit = () => decide(4, { kind: 'grant', grants: [grantFor(did)] });
  if (isAdmitted) await admit();
  await run(cluster, 2_000);
  const faults = () =>
    [0, LATE].flatMap((index) => FAULTS.filter((fault) => at(index).counters().has(fault)));
  return { cluster, at, admit, faults };
};

describe('a late newcomer', () => {
  it.each([
    ['admitted while it waits', {}],
    ['admitted while it waits for a ledger of several pulls', { payments: 50 }],
    ['admitted before its first start', { isAdmitted: true }],
  ])('catches up with four elections before `sync` gives up: %s', async (seed, options) => {
    const { cluster, at, admit, faults } = await afterFourElections(seed, options);
    await cluster.start(LATE);
    await answerOf(cluster, requestToJoin(at(LATE), 'pia'));
    const sync = () => answerOf(cluster, at(LATE).sync(15_000));
    if (!options.isAdmitted) {
      expect(await sync()).toMatchObject({ isComplete: false, refusing: [at(0).did] });
      await admit();
    }
    expect(await sync()).toMatchObject({ isComplete: true });
    expect(at(LATE).council.view().accepted).toBe(at(0).council.view().accepted);
    expect(at(LATE).balances(TOPIC)).toEqual(at(0).balances(TOPIC));
    await run(cluster, 10_000);
    expect(faults()).toEqual([]);
  });

  it('refuses no push of the present steward, who admits her while she is linked', async () => {
    const { cluster, at, faults } = await afterFourElections('admitted while linked');
    await cluster.start(LATE);
    await run(cluster, 2_000);
    const credit = { currency: 'hours', baseline: 500, cap: 500 };
    await answerOf(
      cluster,
      at(4).council.announce({ names: [{ account: at(LATE).did, name: 'pia' }], credit }),
    );
    expect(
      await runUntil(cluster, () => at(LATE).credit(TOPIC, at(LATE).did).limit === 500n),
    ).toBeLessThan(15_000);
    expect(faults()).toEqual([]);
  });

  it('pulls more topics than its class allows at once, and no pull is dropped', async () => {
    const { cluster, at, faults } = await afterFourElections('topics', { isAdmitted: true });
    const policies = 'a b c d e f g'.split(' ').map((name) => ({
      topic: `garden:${name}`,
      access: { access: 'Public' },
      scope: 'network',
      retention: { recordsMax: 10, ageMsMax: 3_600_000 },
    }));
    await cluster.start(LATE);
    await run(cluster, 5_000);
    for (const policy of policies) {
      at(0).open(policy);
      await answerOf(cluster, at(0).publish(policy.topic, 'beans'));
    }
    for (const policy of policies) at(LATE).open(policy);
    await run(cluster, 6_000);
    expect(policies.map(({ topic }) => at(LATE).said(topic).length)).toEqual(Array(7).fill(1));
    expect(faults()).toEqual([]);
  });
});

it('a gossip that ignores "wait" and asks again at once gets its slot', () => {
  const { after, now, step } = createScheduler(0);
  const pacing = createPacing({ host: { after, monotonic: now }, classAt: () => 'Isolated' });
  let isSent = false;
  const ask = () => (isSent = pacing.admitPull('ann', { topic: TOPIC, nonce: 'n' }));
  pacing.onPostponed(ask);
  expect(ask()).toBe(false);
  for (let steps = 0; steps < 100; steps++) step();
  expect(isSent).toBe(true);
});

describe('a message of the council', () => {
  it('is cut before each author who is no steward at that moment, and is done once', () => {
    const stewards = new Set(['ann']);
    const trust = { mayPublish: (_topic, author) => stewards.has(author) };
    const records = ['ann', 'ann', 'ben', 'ben', 'mallory', 'ann'].map((author) => ({ author }));
    const message = { type: 'pull-response', topic: COUNCIL_TOPIC, records, done: true };
    const parts = [];
    for (const part of councilPartsOf(message, trust)) {
      parts.push([part.records.map(({ author }) => author).join(' '), part.done]);
      stewards.add('ben');
    }
    expect(parts).toEqual([
      ['ann ann', false],
      ['ben ben', false],
      ['mallory ann', true],
    ]);
  });

  it('loses only the pushed records of an unknown steward that have missing ancestors', () => {
    const trust = { mayPublish: (_topic, author) => author === 'ann' };
    const kept = [
      { author: 'ann', parents: ['missing'] },
      { author: 'ben', parents: ['held'] },
      { author: 'ben', previous: 7, parents: [{ length: 64 }] },
      null,
    ];
    const records = kept.toSpliced(1, 0, { author: 'ben', previous: 'missing' });
    const message = { type: 'announce', topic: COUNCIL_TOPIC, records, ids: [] };
    const parts = [...councilPartsOf(message, trust, new Set(['held']))];
    expect(parts.flatMap((part) => part.records)).toEqual(kept);
  });
});
