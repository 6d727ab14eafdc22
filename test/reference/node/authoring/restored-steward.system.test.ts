/** A steward whose directory may lack votes signs in the council only after enough other stewards have answered. */
import { expect, test } from 'vitest';
import { COUNCIL_TOPIC, type Decision } from '#contracts/certificates.ts';
import type { NodeLayers } from '#contracts/node.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { noteWithKey } from '#reference/node/durable/acknowledging.ts';
import { runMethod } from '#reference/operations/methods.ts';
import { CURRENCY } from '#reference/sim/cluster.ts';
import { answerOf, nodeOf, problemsOf, run, runUntil } from '#test/support/clusters.ts';
import { startMixed, type MixedOptions } from '#test/support/mixed.ts';
import { over } from '#test/support/stewards.ts';

/** The first places are the stewards. The place `own` is the one that is restored. */
const cooperative = async (nodes: number, options: MixedOptions, own = 0) => {
  const { cluster } = await startMixed('restored', nodes, { isOld: () => false, ...options });
  await run(cluster, 3_000);
  const { places } = cluster;
  const place = places[own]!;
  const at = (index: number) => nodeOf(places[index]);
  let grants = 0;
  const grant = (): Decision => ({
    kind: 'grant',
    grants: [{ ...cluster.cooperative.genesis.grants[0]!, baseline: ++grants }],
  });
  /** All nodes stop. Then these run together for a few seconds, and stay up. */
  const meet = async (...indices: number[]): Promise<void> => {
    for (const { index, node } of places) if (node) cluster.crash(index);
    for (const index of indices) await cluster.start(index);
    await run(cluster, 4_000);
  };
  const decide = async (voters: number[], decision = grant()): Promise<void> => {
    const { council } = at(voters[0]!);
    const { certified } = council.view();
    const proposed = await answerOf(cluster, council.propose(decision));
    if (!proposed.ok) throw new Error(proposed.reason);
    await run(cluster, 1_000);
    for (const index of voters) await answerOf(cluster, at(index).council.vote(proposed.value));
    await run(cluster, 2_000);
    expect(council.view().certified).toBe(certified + 1);
  };
  return {
    cluster,
    place,
    at,
    meet,
    decide,
    elect: (voters: number[], elected: number[], quorum: number) =>
      decide(voters, { kind: 'stewards', stewards: elected.map((i) => places[i]!.did), quorum }),
    /** Makes a backup, and gives the function that restores it. */
    backup() {
      const [disk, notes] = [place.disk.copy(), place.notes.copy()];
      return (): void => {
        if (place.node) cluster.crash(own);
        place.disk.restore(disk);
        place.notes.restore(notes);
      };
    },
    async propose(): Promise<string> {
      const proposed = await answerOf(cluster, at(own).council.propose(grant()));
      return proposed.ok ? 'signed' : proposed.status;
    },
    /** How many answers are missing, and the indices of the stewards who may give them, such as `1 of 2,3`. */
    awaited(): string {
      const wait = at(own).home().councilWait;
      const indices = wait?.stewards.map((did) => places.findIndex((each) => each.did === did));
      return wait ? `${wait.answersMissing} of ${indices?.join()}` : 'nobody';
    },
  };
};

test('she pays, but signs nothing in the council, after a steward who has missed her votes', async () => {
  const { cluster, place, at, meet, decide, backup, propose, awaited } = await cooperative(4, {
    stewards: 3,
  });
  const restore = backup();
  await meet(0, 1);
  await decide([0, 1]);
  restore();
  await meet(0, 2, 3);
  const signed = () => at(0).knowledge(COUNCIL_TOPIC).clock().get(place.did);
  const before = signed();
  const paid = at(0).pay({ currency: CURRENCY, to: at(2).did, amount: 1n });
  expect(await answerOf(cluster, paid)).toMatchObject({ ok: true });
  await run(cluster, 1_000);
  const checkpoint = runMethod(at(2), 'council.propose', { kind: 'checkpoint' });
  expect(await answerOf(cluster, checkpoint)).toMatchObject({ ok: true });
  await run(cluster, 60_000);
  expect([await propose(), awaited(), signed()]).toEqual(['council_unheard', '1 of 1', before]);
  await cluster.start(1);
  await run(cluster, 60_000);
  expect(signed()).toBeGreaterThan(before!);
  await decide([0, 2]);
  expect(at(1).council.view()).toMatchObject({ certified: 3, broken: undefined, evidence: [] });
  expect(at(1).knowledge(COUNCIL_TOPIC).forked()).toEqual([]);
});

test.each([
  [2, 1],
  [3, 2],
  [4, 2],
  [7, 3],
])('with %i stewards, %i answers add up over starts, and last', async (stewards, needed) => {
  const { meet, decide, backup, propose } = await cooperative(stewards + 1, { stewards });
  const member = stewards;
  const restore = backup();
  // From three stewards on, only the second answer brings her votes.
  const voters = [...Array(stewards).keys()].filter((index) => stewards === 2 || index !== 1);
  await meet(...voters);
  await decide(voters);
  restore();
  for (let other = 1; other <= needed; other++) {
    await meet(0, member);
    expect(await propose()).toBe('council_unheard');
    await meet(0, other);
  }
  await meet(0, member);
  expect(await propose()).toBe('signed');
});

test('if she claims too early and the council breaks, status shows the way on, and each store stays good', async () => {
  const { cluster, at, meet, decide, backup } = await cooperative(3, { stewards: 3 });
  const { lines } = over(cluster);
  /** The entry names the certificate. */
  const lendAndPay = async (other: number) => {
    const grants = cluster.cooperative.genesis.grants.filter(
      ({ account }) => account === at(other).did,
    );
    await decide([0, other], { kind: 'grant', grants });
    await answerOf(cluster, at(other).pay({ currency: CURRENCY, to: at(0).did, amount: 1n }));
  };
  const restore = backup();
  await meet(0, 1);
  await lendAndPay(1);
  restore();
  await meet(0, 2);
  expect(await lines(0)).toContain('signs nothing in the council');
  await answerOf(cluster, at(0).claim());
  await lendAndPay(2);
  await meet(0, 1, 2);
  await run(cluster, 60_000);
  await meet(0, 1, 2);
  expect(await lines(1)).toMatch(/BROKEN.*can still pay.*anew/s);
  expect(await lines(1)).not.toMatch(/\blie\b|propose it again|proposes first|waits for/);
  expect(at(1).council.view().next).not.toEqual(at(2).council.view().next);
  expect(cluster.places.flatMap(problemsOf)).toEqual([]);
});

test('a backup carries no answers', async () => {
  const { meet, backup, awaited } = await cooperative(3, { stewards: 3 });
  backup()();
  await meet(0, 1);
  expect(awaited()).toBe('1 of 2');
  backup()();
  await meet(0, 2);
  expect(awaited()).toBe('1 of 1');
});

test.each(['key alone', 'store lost'])('she waits also without a backup: %s', async (damage) => {
  const { place, meet, propose } = await cooperative(3, { stewards: 3 });
  await meet();
  place.disk.restore(new Map());
  if (damage === 'key alone') place.notes.open().write(noteWithKey(undefined, null), () => {});
  await meet(0, 1);
  await meet(0, 1);
  expect(await propose()).toBe('council_unheard');
  await meet(0, 2);
  expect(await propose()).toBe('signed');
});

test('a steward who lacks records of the backup answers too', async () => {
  const { meet, backup, propose } = await cooperative(3, { stewards: 2 });
  await meet(0, 2);
  expect(await propose()).toBe('signed');
  backup()();
  await meet(0, 1);
  expect(await propose()).toBe('signed');
});

test.each([
  ['the sole steward', 0, 1],
  ['no steward', 1, 0],
])('she was %s in the backup, and is one of three now', async (_, own, other) => {
  const { cluster, at, meet, elect, backup, propose, awaited } = await cooperative(
    4,
    { stewards: 1 },
    own,
  );
  const restore = backup();
  await meet(0, 2);
  await elect([0], [0, 1, 2], 2);
  restore();
  await meet(own, 3);
  expect(awaited()).toBe('nobody');
  await meet(own, 2);
  expect(awaited()).toBe(`1 of ${other}`);
  await runUntil(cluster, () => at(own).home().objection === undefined);
  await meet(own, other);
  expect(await propose()).toBe('signed');
});

test.each([0, 1])('an election after the recovery of place %i needs no answers', async (own) => {
  const { meet, elect, backup, propose } = await cooperative(4, { stewards: 1 }, own);
  backup()();
  await meet(0, 1);
  await elect([0], [own, 2, 3], 2);
  expect(await propose()).toBe('signed');
});

test.each([0, 2])(
  'a digest with false records of place %i is no answer, and blocks none',
  async (author) => {
    let invented = {};
    const lying: NodeLayers = {
      ...referenceLayers,
      reconciliation(...given) {
        const honest = referenceLayers.reconciliation(...given);
        return {
          ...honest,
          summarise(...asked) {
            const summary = honest.summarise(...asked);
            return { ...summary, clock: { ...summary.clock, ...invented } };
          },
        };
      },
    };
    const layersOf = (index: number): NodeLayers => (index === 1 ? lying : referenceLayers);
    const { at, meet, backup, propose, awaited } = await cooperative(4, { stewards: 4, layersOf });
    invented = { [at(author).did]: 99 };
    backup()();
    await meet(0, 1, 2);
    expect(awaited()).toBe('1 of 1,3');
    await meet(0, 1, 3);
    expect(await propose()).toBe('signed');
  },
);

test('"claim anyway" ends the wait, also for later starts', async () => {
  const { cluster, at, meet, backup, propose } = await cooperative(3, { stewards: 3 });
  const claim = (anyway: boolean) => answerOf(cluster, runMethod(at(0), 'home.claim', { anyway }));
  backup()();
  await meet(0, 1);
  expect(await claim(false)).toMatchObject({ status: 'claim_risky' });
  expect(await propose()).toBe('council_unheard');
  await claim(true);
  expect(await propose()).toBe('signed');
  await meet(0, 1);
  expect(await propose()).toBe('signed');
});

// In later releases, a restored steward waits too.
test('released stewards answer too', async () => {
  const isOld = (index: number): boolean => index !== 0;
  const { meet, backup, awaited } = await cooperative(3, { stewards: 3, isOld });
  const restore = backup();
  restore();
  await meet(0, 1, 2);
  expect(awaited()).toBe('nobody');
  restore();
  await meet(0, 1);
  expect(awaited()).toBe('1 of 2');
});
