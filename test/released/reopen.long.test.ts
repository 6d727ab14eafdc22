/** Released nodes split their votes, upgrade in the same directories, and reopen. A released member looks on. */
import { afterEach, expect, it } from 'vitest';
import { cleanUp, refusal } from '#test/support/command.ts';
import {
  ask,
  blameBy,
  councilOf,
  councilsAgree,
  createMembers,
  cut,
  found,
  grantedAt,
  linked,
  ours,
  programOf,
  proposeGrant,
  start,
  stop,
  type,
  vote,
} from '#test/support/processes.ts';
import { ORDERING_RELEASES, VERSIONS } from '#test/support/released.ts';

afterEach(cleanUp);

/** Only stewards who vote directly can split their votes. */
const DIRECT = VERSIONS.filter((version) => !ORDERING_RELEASES.includes(version));

it.each(DIRECT)('four stewards of %s find the way out of split votes', async (version) => {
  const old = await programOf(version);
  const { anna, ben, cara, dan, member, eva, finn } = await createMembers({
    anna: old,
    ben: old,
    cara: old,
    dan: old,
    member: old,
    eva: old,
    finn: old,
  });
  const stewards = [anna, ben, cara, dan];
  const all = [...stewards, member];
  await found(all, 'anna,ben,cara,dan');
  for (const each of all) await start(each, all);
  await linked(all);

  await cut([anna, ben], [cara, dan, member]);
  const forEva = await proposeGrant(anna, eva);
  const forFinn = await proposeGrant(cara, finn);
  await vote(ben, forEva);
  await vote(dan, forFinn);
  for (const steward of [anna, ben]) await ask(steward, 'fault heal');
  await councilsAgree(all, ({ undecidable }) => undecidable);
  const trustBefore = await ask(member, 'trust');

  for (const steward of stewards) {
    await stop(steward);
    steward.program = ours;
    await start(steward, all);
    await linked(all);
  }
  await councilsAgree(stewards, ({ ordering }) => ordering.mode === 'ordered');
  expect((await type(anna, 'council status')).out).toContain('npm run node council reopen');
  expect(await type(anna, 'council reopen')).toEqual(
    refusal(1, 'reopen_unconfirmed', /hidden certificate 1.*equivocation.*"anyway"/),
  );

  // Three of four are not enough, because the fourth may hold a hidden certificate.
  for (const steward of [anna, ben, cara]) await ask(steward, 'council reopen anyway');
  await councilsAgree(stewards, ({ ordering }) => ordering.reopenedBy.length === 3);
  expect(await councilOf(anna)).toMatchObject({ undecidable: true, certified: 0 });
  expect((await type(dan, 'council status')).out).toMatch(/^not agreed yet: dan\. To agree: /m);
  expect(await type(anna, 'council reopen')).toEqual(refusal(1, 'already_reopened', /number 1/));
  await ask(dan, 'council reopen anyway');
  await councilsAgree(stewards, ({ ordering }) => ordering.isReopened);

  await vote(cara, forEva);
  await councilsAgree(all, ({ accepted }) => accepted === 1);
  // The other proposal was for number 1 only.
  const again = await proposeGrant(cara, finn);
  for (const steward of [anna, dan]) await vote(steward, again);
  await councilsAgree(all, ({ accepted }) => accepted === 2);

  for (const each of all) expect(await grantedAt(each)).toEqual([eva.did, finn.did]);
  for (const steward of stewards) expect((await councilOf(steward)).evidence).toEqual([]);
  // The released member reports the second votes, as the command has said. Nothing follows from that.
  const { evidence, broken } = await councilOf(member);
  expect(evidence).toContainEqual(expect.objectContaining({ number: 1, kind: 'icn/vote/1' }));
  expect(broken).toBeNull();
  expect(await ask(member, 'trust')).toEqual(trustBefore);
  expect(await blameBy(all)).toEqual([]);
});
