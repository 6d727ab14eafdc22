/**
 * Councils that ca7307d left with direct votes for number 2. Their stores open whole, and the upgraded stewards certify
 * that number once. Each council has one certificate, and Anna's open proposal is a grant. The README has the votes.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { refusal, temporary } from '#test/support/command.ts';
import {
  ask,
  blameBy,
  councilOf,
  councilsAgree,
  linked,
  ours,
  type,
  vote,
  type Member,
} from '#test/support/processes.ts';
import { markAsOwned, runIn, today } from '#test/support/released-commands.ts';
import { RELEASED, storedJson } from '#test/support/released.ts';
import { unpack } from './archive.ts';
import { expectAnswers, type HomeAnswers, type RecordedHomes } from './home-answers.ts';

const VERSION = 'ca7307d';
const recorded = storedJson<RecordedHomes>(VERSION, 'direct-votes.json.gz');

/** A steward who has voted directly can now approve another proposal too, so more votes are asked for. */
const withoutAdvice = (answers: HomeAnswers): HomeAnswers =>
  JSON.parse(JSON.stringify(answers), (name, value) =>
    ['waitsFor', 'abstention'].includes(name) ? undefined : value,
  );

/** Starts each steward alone, compares its store with the record, and then links them all. */
const upgrade = async (council: string) => {
  const folder = temporary();
  unpack(join(RELEASED, VERSION, 'direct-votes.tgz'), folder);
  const homes = join(folder, 'direct-votes', council);
  const stewards: Member[] = [];
  const addresses: string[] = [];
  for (const name of readdirSync(homes).sort()) {
    const home = await markAsOwned(join(homes, name));
    const { node, address } = await runIn(today, home);
    await expectAnswers(home, withoutAdvice(recorded[`${council}/${name}`]!));
    stewards.push({ name, home, did: node.did, program: ours });
    addresses.push(address);
  }
  const { id: proposal } = (await councilOf(stewards[0]!)).open.find(({ by }) => by === 'anna')!;
  for (const [at, steward] of stewards.entries()) {
    for (const address of addresses.slice(0, at)) await ask(steward, 'dial', address);
  }
  await linked(stewards);
  await councilsAgree(stewards, ({ ordering }) => ordering.unannounced.length === 0);
  return { stewards, proposal };
};

/** Waits until all have accepted number 2. Gives what each has then, and who is blamed. */
const outcomeAt = async (stewards: readonly Member[]) => {
  await councilsAgree(stewards, ({ accepted }) => accepted === 2);
  return { statuses: await Promise.all(stewards.map(councilOf)), blame: await blameBy(stewards) };
};

const certifiedOnce = (stewards: readonly Member[], id: string) => ({
  statuses: stewards.map(() => ({ certified: 2, last: { id }, broken: null, evidence: [] })),
  blame: [],
});

it('a half-finished vote is finished by a third steward', async () => {
  const { stewards, proposal } = await upgrade('half-finished');
  await vote(stewards[2]!, proposal);
  expect(await outcomeAt(stewards)).toMatchObject(certifiedOnce(stewards, proposal));
});

it('a certificate that only one steward has reaches the others', async () => {
  const { stewards, proposal } = await upgrade('certified-unseen');
  expect(await outcomeAt(stewards)).toMatchObject(certifiedOnce(stewards, proposal));
});

it.each(['split', 'split-unseen', 'split-in-three'])(
  'the stewards of "%s" decide when all of them have agreed to reopen',
  async (council) => {
    const { stewards, proposal } = await upgrade(council);
    const [anna, ...others] = stewards as [Member, ...Member[]];
    await councilsAgree(stewards, ({ undecidable }) => undecidable);
    expect((await type(anna, 'council status')).out).toContain('npm run node council reopen');
    expect(await type(anna, 'council reopen')).toEqual(
      refusal(1, 'reopen_unconfirmed', /hidden certificate 2.*"anyway"/),
    );

    // The others are not enough, because Anna may hold a hidden certificate.
    for (const steward of others) await ask(steward, 'council reopen anyway');
    await vote(others[1]!, proposal);
    await councilsAgree(stewards, ({ ordering }) => ordering.reopenedBy.length === others.length);
    expect(await councilOf(anna)).toMatchObject({ undecidable: true, certified: 1 });
    await ask(anna, 'council reopen anyway');
    expect(await outcomeAt(stewards)).toMatchObject(certifiedOnce(stewards, proposal));
  },
);
