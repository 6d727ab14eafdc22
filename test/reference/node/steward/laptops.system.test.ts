/** A bare quorum of stewards who are online in turn, next to one member's node: what their decisions cost. */
import { expect, test } from 'vitest';
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import { readSettings } from '#reference/config.ts';
import { createSigner } from '#reference/layers/records/signer.ts';
import { pageOf } from '#test/docs/manual/page.ts';
import { run, startCluster } from '#test/support/clusters.ts';
import { ann, ben, cleo, dan, names, over, start } from '#test/support/stewards.ts';
import { itSampled } from '#test/support/variants.ts';

/** The last member pays. Only the node of the first member who is no steward keeps running. */
const laptops = async (seed: string, stewards: number, members = 1) => {
  const council = await start(seed, stewards + members, stewards);
  const { cluster, at } = council;
  const payer = cluster.places.at(-1)!;
  cluster.pay(payer.index, ann, 5n);
  await run(cluster, 2_000);
  for (const { index } of cluster.places) if (index !== stewards) cluster.crash(index);
  return { ...council, payer, relay: at(stewards), quorum: cluster.cooperative.genesis.quorum };
};

const account = createSigner(new Uint8Array(32).fill(7)).did;

test.each([
  ['a grant', 1, () => ({ kind: 'grant', accounts: ['ann'], baseline: '200', cap: '999' })],
  ['a new member', 2, () => ({ kind: 'member', account, name: 'Fay' })],
  ['a replaced key', 4, (replaces: string) => ({ kind: 'replace', replaces, account })],
])('%s takes as many starts as the manual says', async (what, certificates, wishFor) => {
  const counts = [];
  for (const stewards of [3, 4]) {
    const { payer, relay, quorum, session, propose, vote } = await laptops(what, stewards, 2);
    const id = await session(ann, () => propose(ann, wishFor(payer.did)));
    let starts = 1;
    for (; relay.council.view().accepted < certificates && starts < 50; starts++) {
      await session(starts % quorum, async () => starts < quorum && vote(starts, id));
    }
    counts.push(starts);
  }
  const row = pageOf('ordering')
    .split('\n')
    .find((line) => line.startsWith(`| ${what}`));
  expect(row).toContain(`| ${certificates} | ${counts.join(' | ')} |`);
});

test('a step is proposed although no steward is online for as long as her turn takes', async () => {
  const settings = readSettings({ councilTurnMs: 20_000 });
  const cluster = await startCluster('long turns', 4, {
    stewards: 3,
    names: names.slice(0, 4),
    settings,
  });
  const { at, session, propose, vote } = over(cluster);
  // Cleo never returns, and has the first turn for number 2.
  for (const steward of [ann, ben, cleo]) cluster.crash(steward);
  const id = await session(ann, () => propose(ann, { kind: 'member', account, name: 'Fay' }));
  await session(ben, () => vote(ben, id));
  for (let starts = 0; starts < 12; starts++) await session(starts % 2, async () => {});
  expect(at(dan).council.view().accepted).toBe(2);
});

itSampled([
  [2, 1, 60],
  [2, 2, 60],
  [4, 3, 30],
])(
  'of %i stewards, %i propose a checkpoint on each of %i days, and none queues up',
  async (stewards, proposers, days) => {
    const { cluster, relay, quorum, session, ask } = await laptops('daily', stewards);
    const totals = [];
    for (let day = 0; day < days; day++) {
      for (let steward = 0; steward < quorum; steward++) {
        cluster.pay(stewards, ann, 1n);
        await session(
          steward,
          async () => steward < proposers && ask(steward, 'propose', { kind: 'checkpoint' }),
        );
      }
      totals.push({ ...relay.council.view(), records: [...relay.exported(COUNCIL_TOPIC)].length });
    }
    const weeks = totals.slice(7).map(({ records, accepted }, day) => ({
      records: records - totals[day]!.records,
      certificates: accepted - totals[day]!.accepted,
    }));
    const most = (some: typeof weeks) => Math.max(...some.map(({ records }) => records));
    expect(most(weeks.slice(10))).toBeLessThanOrEqual(most(weeks.slice(0, 10)));
    expect(weeks.filter(({ certificates }) => certificates === 0)).toEqual([]);
    expect(totals.at(-1)!.open.length).toBeLessThanOrEqual(quorum + 1);
  },
);
