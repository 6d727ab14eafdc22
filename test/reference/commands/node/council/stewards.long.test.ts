/** Stewards as people have them: real processes that are rarely online together, and links that fail. */
import { afterEach, expect, it } from 'vitest';
import { cleanUp } from '#test/support/command.ts';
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
  proposeGrant,
  start,
  stop,
  type,
  vote,
  type Member,
} from '#test/support/processes.ts';

afterEach(cleanUp);

/** The open proposals that a member knows, each with the stewards who have voted for it. */
const votesAt = async (member: Member) => {
  const { open } = await councilOf(member);
  return Object.fromEntries(open.map(({ id, votes }) => [id, votes.toSorted()]));
};

it('three stewards decide although only one of them is online at a time', async () => {
  const { anna, ben, cara, relay, eva } = await createMembers({
    anna: ours,
    ben: ours,
    cara: ours,
    relay: ours,
    eva: ours,
  });
  await found([anna, ben, cara, relay], 'anna,ben,cara');
  await start(relay, []);

  /** A steward is online until its node has done its part and the relay has all of it. Gives its last status. */
  const session = async (steward: Member, act?: () => Promise<unknown>): Promise<string> => {
    expect([anna, ben, cara].filter(({ running }) => running)).toEqual([]);
    await start(steward, [relay]);
    await linked([steward, relay]);
    await act?.();
    await councilsAgree(
      [steward, relay],
      ({ ordering }) => !ordering.awaited?.stewards.includes(steward.name),
    );
    const { out } = await type(steward, 'council status');
    await stop(steward);
    return out;
  };

  let id = '';
  const propose = async () => (id = await proposeGrant(anna, eva));
  expect(await session(anna, propose)).toMatch(/waits for the vote of ben or cara$/m);
  // Ben approves, and his node prevotes.
  expect(await session(ben, () => vote(ben, id))).toMatch(/waits for the node of anna or cara/);
  // Cara's node prevotes and precommits. Her own vote is not needed, so nothing asks for it.
  const atCara = await session(cara);
  expect(atCara).toMatch(/waits for the node of anna or ben/);
  expect(atCara).not.toMatch(/to vote for one|needs_a_person/);
  // Anna's node precommits, and signs its binding vote.
  expect(await session(anna)).toMatch(/waits for the node of ben or cara/);
  expect(await session(ben)).toMatch(/^accepted +1$/m);

  expect(await councilOf(relay)).toMatchObject({
    accepted: 1,
    last: { id },
    open: [],
    evidence: [],
  });
  expect(await grantedAt(relay)).toEqual([eva.did]);
});

it('four stewards certify both proposals of a vote of two to two, each once', async () => {
  const { anna, ben, cara, dan, eva, finn, gus } = await createMembers({
    anna: ours,
    ben: ours,
    cara: ours,
    dan: ours,
    eva: ours,
    finn: ours,
    gus: ours,
  });
  const stewards = [anna, ben, cara, dan];
  await found(stewards, 'anna,ben,cara,dan');
  for (const steward of stewards) await start(steward, stewards);
  await linked(stewards);
  await councilsAgree(stewards, ({ ordering }) => ordering.unannounced.length === 0);

  await cut([anna, ben], [cara, dan]);
  const forEva = await proposeGrant(anna, eva);
  const forFinn = await proposeGrant(cara, finn);
  await vote(ben, forEva);
  await vote(dan, forFinn);
  expect(await votesAt(ben)).toEqual({ [forEva]: ['anna', 'ben'] });
  expect(await votesAt(dan)).toEqual({ [forFinn]: ['cara', 'dan'] });

  for (const steward of [anna, ben]) await ask(steward, 'fault heal');
  await councilsAgree(stewards, ({ open }) => open.length === 2);
  expect(await councilOf(anna)).toMatchObject({ certified: 0, undecidable: false });
  await vote(cara, forEva);
  await vote(anna, forFinn);
  await councilsAgree(stewards, ({ accepted, open }) => accepted === 2 && open.length === 0);

  // Older decisions come first, so an approval that counted twice would show before this one.
  const forGus = await proposeGrant(dan, gus);
  await vote(anna, forGus);
  await vote(ben, forGus);
  await councilsAgree(stewards, ({ last }) => last?.id === forGus);
  for (const steward of stewards) {
    expect((await grantedAt(steward)).toSorted()).toEqual([eva.did, finn.did, gus.did].toSorted());
    expect(await councilOf(steward)).toMatchObject({ open: [], passedOver: [], evidence: [] });
  }
  expect(await blameBy(stewards)).toEqual([]);
});
