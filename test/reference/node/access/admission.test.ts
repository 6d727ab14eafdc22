/** Nobody is stranded: nodes find out who is a member, in whatever order they meet. */
import { describe, expect, it } from 'vitest';
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import { requestToJoin } from '#reference/operations/joining/requests.ts';
import { TOPIC } from '#reference/sim/cluster.ts';
import { grantFor } from '#reference/sim/founding.ts';
import { answerOf, run } from '#test/support/clusters.ts';
import { foundLane } from './lane.ts';

const [ANN, BEN, OTTO, PIA] = [0, 1, 2, 3];
const SYNC = { timeoutMs: 15_000 };

/** Ann and Ben are founders, and Ben has never run. Ann has admitted Otto, who has paid her. Pia is not admitted. */
const grownLane = async (seed: string) => {
  const lane = foundLane(seed, { nodes: 4, unlisted: 2, names: ['ann', 'ben'] });
  await lane.start(ANN, OTTO);
  await lane.admit(OTTO);
  await lane.link(OTTO, ANN);
  await lane.pay(OTTO, ANN);
  return lane;
};

describe('a newcomer whose inviter is no founder', () => {
  it('is listed by the steward, is told that she waits, and has the books a moment after her admission', async () => {
    const { cluster, at, didOf, done, start, link, ask, admit } = await grownLane('inviter');
    await start(PIA);
    await done(requestToJoin(at(PIA), 'pia'));
    await link(PIA, OTTO);
    expect((await ask(ANN, 'council.waiting')).value.waiting).toMatchObject([
      { did: didOf(PIA), name: 'pia' },
    ]);

    const beganMs = cluster.scheduler.now();
    expect(await ask(PIA, 'network.sync', SYNC)).toMatchObject({
      status: 'sync_incomplete',
      reason: expect.stringMatching(/^this node waits for admission/),
    });
    expect(cluster.scheduler.now() - beganMs).toBeLessThan(5_000);
    expect([TOPIC, COUNCIL_TOPIC].map((topic) => at(PIA).knowledge(topic).count)).toEqual([0, 0]);

    await admit(PIA);
    await run(cluster, 1_000);
    expect(at(PIA).balances(TOPIC)).toEqual(at(ANN).balances(TOPIC));
    expect((await ask(PIA, 'network.sync', SYNC)).ok).toBe(true);
    expect([OTTO, PIA].flatMap((index) => [...at(index).counters().keys()])).toEqual([]);
  });

  it('subscribes again if the answers after her admission are lost', async () => {
    const { cluster, at, start, link, admit } = await grownLane('lost answers');
    await start(PIA);
    await link(PIA, ANN);
    const heal = cluster.network.partition(
      [cluster.places[ANN]!.address],
      [cluster.places[PIA]!.address],
    );
    await admit(PIA);
    heal();
    await run(cluster, 20_000);
    expect(at(PIA).balances(TOPIC)).toEqual(at(ANN).balances(TOPIC));
  });
});

describe('a founder who has missed an admission', () => {
  it('learns of it from the new member, and then exchanges the ledger within one sync', async () => {
    const { cluster, at, start, pay, link, ask } = await grownLane('stale');
    cluster.crash(ANN);
    await start(BEN);
    await pay(BEN, ANN);
    await link(BEN, OTTO, 0);
    expect(await ask(BEN, 'network.sync', SYNC)).toMatchObject({
      ok: true,
      value: { unconfirmed: [] },
    });
    expect([BEN, OTTO].map((index) => at(index).knowledge(TOPIC).count)).toEqual([2, 2]);
  });

  it('counts the admission while an earlier checkpoint waits for entries that only the new member has', async () => {
    const { cluster, at, start, link, admit, decide, didOf, done } = await grownLane('checkpoint');
    await decide(at(ANN).council.checkpoint([]).value);
    await done(at(ANN).council.announce({ names: [{ account: didOf(PIA), name: 'pia' }] }));
    await admit(BEN);
    await start(PIA, BEN);
    await link(PIA, ANN, 10_000);
    for (const index of [ANN, OTTO]) cluster.crash(index);
    await link(BEN, PIA, 10_000);
    expect(at(BEN).council.view()).toMatchObject({ accepted: 4, hindrance: undefined });
  });
});

describe('a member', () => {
  it('pays at once beside a newcomer, but as one of two stewards does not take her for a witness', async () => {
    const { cluster, at, didOf, start, link } = foundLane('witness', {
      nodes: 3,
      stewards: 2,
      unlisted: 1,
    });
    const NEW = 2;
    await start(ANN, NEW);
    await link(NEW, ANN);
    const beganMs = cluster.scheduler.now();
    await answerOf(cluster, at(ANN).pay({ currency: 'hours', to: didOf(BEN), amount: 1n }));
    expect(cluster.scheduler.now() - beganMs).toBeLessThan(500);
    const grant = { kind: 'grant', grants: [grantFor(didOf(NEW))] };
    expect((await answerOf(cluster, at(ANN).council.propose(grant))).status).toBe(
      'council_unheard',
    );
  });

  it('is not up to date with a peer that is no member', async () => {
    const { cluster, start, link, ask } = await grownLane('only a newcomer');
    cluster.crash(ANN);
    await start(PIA);
    await link(OTTO, PIA);
    expect(await ask(OTTO, 'network.sync', SYNC)).toMatchObject({
      status: 'no_peer_answered',
      reason: expect.stringContaining('not known as a member'),
    });
  });
});

describe('a key with a balance that is no member', () => {
  it('is listed for the stewards, and can spend the balance once it is admitted without credit', async () => {
    const { cluster, at, didOf, start, link, pay, ask } = await grownLane('balance');
    await pay(ANN, PIA, 500n);
    expect((await ask(ANN, 'council.waiting')).value.waiting).toMatchObject([
      { did: didOf(PIA), hasBalance: true },
    ]);
    await start(PIA);
    await link(PIA, ANN);
    expect((await ask(PIA, 'ledger.balance')).value).toMatchObject({
      accounts: [],
      notServed: expect.stringContaining('waits for admission'),
    });
    expect((await ask(PIA, 'ledger.pay', { to: 'ann', amount: '5' })).reason).toContain(
      'No admission has reached this node',
    );

    expect(
      (
        await ask(ANN, 'council.propose', {
          kind: 'member',
          account: didOf(PIA),
          name: 'pia',
          baseline: '0',
        })
      ).reason,
    ).toBeUndefined();
    await run(cluster, 3_000);
    expect((await pay(PIA, ANN, 500n)).ok).toBe(true);
    expect((await pay(PIA, ANN, 1_000n)).status).toBe('over_limit');
    expect(at(ANN).balances(TOPIC).get(didOf(PIA))).toBe(0n);
    expect((await ask(ANN, 'council.waiting')).value.waiting).toEqual([]);
  });

  it('ends a restore only after its admission, and is never advised to claim', async () => {
    const { cluster, at, start, link, pay, ask, admit } = await grownLane('restore');
    await pay(ANN, PIA, 500n);
    await start(PIA);
    cluster.crash(PIA);
    cluster.places[PIA]!.notes.restore(cluster.places[PIA]!.notes.copy());
    await start(PIA);
    await link(PIA, ANN);
    expect(at(PIA).home().objection?.status).toBe('home_copied');
    const texts = [
      at(PIA).home().objection,
      await ask(PIA, 'network.sync', SYNC),
      await ask(PIA, 'home.claim'),
    ].map(({ reason }) => reason);
    for (const text of texts) expect(text).toMatch(/admission/);
    expect(texts.join()).not.toMatch(/claim/);
    await admit(PIA);
    await run(cluster, 3_000);
    expect(at(PIA).home().objection).toBeUndefined();
  });
});

describe('the node of a replaced key', () => {
  it('learns of the replacement from a member that it does not know, and stops paying', async () => {
    const { at, didOf, done, start, link, pay, ask } = await grownLane('told');
    await done(at(ANN).council.announce({ replaces: didOf(BEN), account: didOf(PIA) }));
    await start(BEN);
    await link(BEN, OTTO, 0);
    expect((await ask(BEN, 'network.sync', SYNC)).reason).toMatch(
      /^this key is replaced.*Pay from the data directory/,
    );
    expect((await pay(BEN, ANN)).status).toBe('key_replaced');
    expect(at(BEN).knowledge(TOPIC).count).toBe(0);
  });

  it('learns of it on a link that was open before', async () => {
    const { at, didOf, done, start, link, pay } = await grownLane('linked');
    await start(BEN);
    await link(BEN, ANN);
    await done(at(ANN).council.announce({ replaces: didOf(BEN), account: didOf(PIA) }));
    await pay(OTTO, ANN);
    expect(at(BEN).membership(didOf(BEN))).toBe('replaced');
    expect(at(BEN).knowledge(TOPIC).count).toBe(1);
  });
});

describe('a refusal', () => {
  it('is reported, but stops no payment', async () => {
    const { cluster, at, done, start, link, pay, ask } = await grownLane('bare refusal');
    // Another copy of Ben's directory freezes the account, and this one does not know.
    await start(BEN);
    const place = cluster.places[BEN]!;
    const [disk, notes] = [place.disk.copy(), place.notes.copy()];
    await link(BEN, ANN);
    await done(at(BEN).freeze());
    cluster.crash(BEN);
    place.disk.restore(disk);
    place.notes.restore(notes);
    await start(BEN);
    await done(at(BEN).claim());
    await link(BEN, ANN);
    expect((await ask(BEN, 'network.sync', SYNC)).reason).toMatch(
      /^the node of ann does not serve this key/,
    );
    expect((await pay(BEN, ANN)).ok).toBe(true);
  });
});

describe('a steward whose key is stolen', () => {
  const council = async (stewards: number) => {
    const lane = foundLane(`stolen of ${stewards}`, { nodes: stewards + 1, stewards, unlisted: 1 });
    for (let index = 0; index < stewards; index++) {
      await lane.start(index);
      for (let other = 0; other < index; other++) await lane.link(index, other);
    }
    await lane.done(lane.at(BEN).freeze());
    return lane;
  };

  it('still votes if the others are no quorum, so that the council can elect her new key', async () => {
    const { cluster, at, didOf, done, pay } = await council(2);
    const NEW = 2;
    const { value } = await done(
      at(ANN).council.announce({ replaces: didOf(BEN), account: didOf(NEW) }),
    );
    await done(at(BEN).council.vote(value.id));
    await run(cluster, 60_000);
    const election = await done(
      at(ANN).council.propose({
        kind: 'stewards',
        stewards: [didOf(ANN), didOf(NEW)].sort(),
        quorum: 2,
      }),
    );
    for (const index of [ANN, BEN]) await done(at(index).council.vote(election.value));
    await run(cluster, 10_000);
    expect(at(ANN).council.view().office.stewards).toContain(didOf(NEW));
    await pay(ANN, NEW);
    expect(at(BEN).knowledge(TOPIC).clock().has(didOf(ANN))).toBe(false);
  });

  it('sees no proposal if the others are a quorum', async () => {
    const { at, didOf, done } = await council(4);
    await done(at(ANN).council.propose({ kind: 'grant', grants: [grantFor(didOf(4))] }));
    expect([BEN, OTTO].map((index) => at(index).council.view().open.length)).toEqual([0, 1]);
  });
});
