/** A restored node believes only a member that held the backup's own records when they first linked. */
import { expect, test } from 'vitest';
import type { Json } from '#contracts/identifiers.ts';
import { CLOCK_COMPONENTS_MAX } from '#contracts/messages.ts';
import type { NodeLayers } from '#contracts/layers.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { runMethod } from '#reference/operations/methods.ts';
import { CURRENCY, TOPIC } from '#reference/sim/cluster.ts';
import { keyOf } from '#reference/sim/founding.ts';
import { answerOf, claimsOf, nodeOf, recordsOf, run } from '#test/support/clusters.ts';
import { startMixed, type MixedOptions } from '#test/support/mixed.ts';

/** Ines is the steward, Otto is restored, Mia is a member, and the guest is none. */
const [INES, OTTO, MIA, GUEST] = [0, 1, 2, 3];

const cooperative = async (options: MixedOptions = {}) => {
  const reported: string[] = [];
  const { cluster } = await startMixed('witnesses', 4, {
    isOld: () => false,
    unlisted: 1,
    names: ['ines', 'otto', 'mia'],
    happened: (_, event) => void (event.event === 'signing' && reported.push(event.reason)),
    ...options,
  });
  const { places } = cluster;
  const otto = places[OTTO]!;
  const at = (index: number) => nodeOf(places[index]);
  /** All nodes stop. Then these run together, and stay up. */
  const meet = async (...indices: number[]): Promise<void> => {
    for (const { index, node } of places) if (node) cluster.crash(index);
    for (const index of indices) await cluster.start(index);
    await run(cluster, 15_000);
  };
  const pay = async (from = OTTO): Promise<string> => {
    const payment = { currency: CURRENCY, to: places[MIA]!.did, amount: 1n };
    const outcome = await answerOf(cluster, at(from).pay(payment));
    await run(cluster, 1_000);
    return outcome.ok ? 'paid' : outcome.status;
  };
  /** Makes a backup, and gives the function that restores it. */
  const backup = (): (() => void) => {
    const [disk, notes] = [otto.disk.copy(), otto.notes.copy()];
    return () => {
      if (otto.node) cluster.crash(OTTO);
      otto.disk.restore(disk);
      otto.notes.restore(notes);
    };
  };
  /** The backup has one payment of `first`. Only Ines gets it, and Otto's payment after it. */
  const loseOne = async (first = OTTO): Promise<void> => {
    await meet(INES, OTTO);
    await pay(first);
    const restore = backup();
    await pay();
    restore();
  };
  const held = (index: number): number => recordsOf(places[index]!).length;
  const reason = (): string | undefined => at(OTTO).home().objection?.reason;
  return { cluster, places, at, meet, pay, backup, loseOne, held, reason, reported };
};

test.each([
  ['stranger', GUEST, OTTO, /ines or mia\..*Linked, but not known as a member: \.\.\./],
  ['member', MIA, OTTO, /: ines\..*cannot rely on mia/],
  ['member, if only others had signed,', MIA, INES, /: ines\..*cannot rely on mia/],
])('an empty %s never counts, and the wait says why', async (_, peer, first, why) => {
  const { cluster, at, meet, pay, loseOne, held, reason, reported } = await cooperative();
  await loseOne(first);
  await meet(OTTO, peer);
  expect([held(peer), await pay()]).toEqual([peer === GUEST ? 0 : 1, 'home_copied']);
  expect(reason()).toMatch(why);
  expect(reported).toEqual([expect.stringMatching(/ines or mia.*claim anyway/), reason()]);
  for (const restarted of [peer, OTTO]) {
    cluster.crash(restarted);
    await cluster.start(restarted);
    await run(cluster, 30_000);
    expect([at(OTTO).peers().length, await pay()]).toEqual([1, 'home_copied']);
  }
  await meet(OTTO, peer, INES);
  expect([reason(), await pay(), held(INES)]).toEqual([undefined, 'paid', 3]);
  expect(at(INES).knowledge(TOPIC).forked()).toEqual([]);
});

test('a member that gets the records is stale, in whichever moment the power fails', async () => {
  const counts = new Set<number>();
  for (let afterMs = 0; afterMs <= 400; afterMs += 40) {
    const { cluster, meet, pay, loseOne, held } = await cooperative();
    await loseOne();
    await meet(MIA);
    await cluster.start(OTTO);
    await run(cluster, afterMs);
    counts.add(held(MIA));
    await meet(OTTO, MIA);
    expect(await pay()).toBe('home_copied');
  }
  expect([...counts]).toEqual([0, 1]);
});

test('a member that lacked one own record stays stale after it has met a third node', async () => {
  const { meet, pay, loseOne, held } = await cooperative();
  await meet(INES, OTTO, MIA);
  await pay();
  await loseOne();
  await meet(OTTO, MIA, GUEST);
  await meet(MIA, GUEST);
  await meet(OTTO, MIA);
  expect([held(MIA), await pay()]).toEqual([2, 'home_copied']);
});

test('a stranger with all records does not count, and raises no demand on members', async () => {
  const { cluster, places, at, meet, pay, backup, held } = await cooperative();
  await meet(OTTO, MIA);
  await pay();
  const restore = backup();
  await meet(OTTO, GUEST);
  await pay();
  await answerOf(cluster, at(GUEST).imported(TOPIC, claimsOf(places[OTTO]!)));
  restore();
  await meet(OTTO, GUEST);
  expect([held(GUEST), held(OTTO), await pay()]).toEqual([2, 1, 'home_copied']);
  await meet(OTTO, MIA);
  expect(await pay()).toBe('paid');
});

const admissions: { readonly [how: string]: (account: string) => Json } = {
  name: (account) => ({ kind: 'member', account, name: 'gus' }),
  grant: (account) => ({ kind: 'grant', accounts: [account], baseline: '1', cap: '2' }),
  election: (account) => ({ kind: 'stewards', stewards: ['ines', account], quorum: 2 }),
  replacement: (account) => ({ kind: 'replace', replaces: 'mia', account }),
};

test.each(Object.keys(admissions))('a member by a later %s counts', async (how) => {
  const { cluster, places, at, meet, pay, loseOne, reason } = await cooperative();
  await loseOne();
  await meet(INES, MIA, GUEST);
  const proposed = runMethod(at(INES), 'council.propose', admissions[how]!(places[GUEST]!.did));
  expect(await answerOf(cluster, proposed)).toMatchObject({ ok: true });
  await run(cluster, 5_000);
  await meet(OTTO, GUEST);
  expect([reason(), await pay()]).toEqual([undefined, 'paid']);
});

test('without any records, any member ends the wait, but no stranger', async () => {
  const { meet, backup, reason } = await cooperative();
  backup()();
  await meet(OTTO);
  expect(reason()).toBeDefined();
  await meet(OTTO, GUEST);
  expect(reason()).toBeDefined();
  await meet(OTTO, MIA);
  expect(reason()).toBeUndefined();
});

test('a payment that was never sent needs a claim, and the next restore begins anew', async () => {
  const { cluster, at, meet, pay, backup, reason } = await cooperative();
  await meet(OTTO);
  await pay();
  backup()();
  await meet(OTTO, INES, MIA);
  expect(reason()).toMatch(/knows of none.*ines and mia.*never been sent.*claim anyway/);
  await answerOf(cluster, at(OTTO).claim());
  expect(await pay()).toBe('paid');
  backup()();
  await meet(OTTO, MIA);
  expect(await pay()).toBe('paid');
});

/** What becomes of a payment beside Mia, who was empty, and then beside Ines. */
const paymentsWith = async (options: MixedOptions): Promise<readonly string[]> => {
  const { meet, pay, loseOne, held } = await cooperative(options);
  await loseOne();
  await meet(OTTO, MIA);
  expect(held(MIA)).toBe(1);
  const besideMia = await pay();
  await meet(OTTO, INES);
  return [besideMia, await pay()];
};

test('released peers are judged alike', async () => {
  const isOld = (index: number): boolean => index !== OTTO;
  expect(await paymentsWith({ isOld })).toEqual(['home_copied', 'paid']);
});

test('peers whose digests list only other authors are judged alike', async () => {
  const clock = Object.fromEntries(
    Array.from({ length: CLOCK_COMPONENTS_MAX }, (_, index) => [keyOf('page', index).did, 1]),
  );
  const paging: NodeLayers = {
    ...referenceLayers,
    reconciliation(options) {
      const real = referenceLayers.reconciliation(options);
      return { ...real, summarise: (...given) => ({ ...real.summarise(...given), clock }) };
    },
  };
  const layersOf = (index: number): NodeLayers => (index === OTTO ? referenceLayers : paging);
  expect(await paymentsWith({ layersOf })).toEqual(['home_copied', 'paid']);
});
