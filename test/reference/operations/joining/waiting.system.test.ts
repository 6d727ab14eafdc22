/** Newcomers ask to join, and stewards admit them, in the simulator. */
import { expect, it } from 'vitest';
import { REQUESTS_MAX, WAITING_TOPIC } from '#contracts/joining.ts';
import { asJson } from '#contracts/records.ts';
import { waitingLines } from '#reference/commands/node/joining/lines.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { fingerprintOf } from '#reference/operations/joining/fingerprint.ts';
import { requestToJoin } from '#reference/operations/joining/requests.ts';
import { keyWith, waitingList } from '#reference/operations/joining/waiting.ts';
import { TOPIC } from '#reference/sim/cluster.ts';
import { answerOf, run, startCluster } from '#test/support/clusters.ts';
import { foundCooperative } from '#test/support/cooperative.ts';
import { ann, ben, over } from '#test/support/stewards.ts';

/** ann and ben are members. Everybody dials only ben. The newcomers are the places from 2 on. */
const gather = async (wishes: readonly (string | null)[], stewards = 1) => {
  const cluster = await startCluster('waiting', 2 + wishes.length, {
    stewards,
    unlisted: wishes.length,
    names: ['ann', 'ben'],
    dials: (_from, to) => to === ben,
  });
  const council = over(cluster);
  const { at, ask } = council;
  const wish = (index: number, name: string) => answerOf(cluster, requestToJoin(at(index), name));
  const wait = () => run(cluster, 20_000, 500);
  for (const [index, name] of wishes.entries()) if (name !== null) await wish(2 + index, name);
  await wait();
  return {
    ...council,
    cluster,
    wish,
    wait,
    print: (index: number) => fingerprintOf(at(index).did),
    flags: (index = ann) =>
      Object.fromEntries(waitingList(at(index)).waiting.map(({ name, flags }) => [name, flags])),
    admit: (...fingerprints: string[]) => ask(ann, 'propose', { kind: 'newcomers', fingerprints }),
    limit: (index: number) => at(index).credit(TOPIC, at(index).did).limit,
  };
};

it('no node has the topic until somebody asks, and a linked key waits without a name', async () => {
  const { at, flags } = await gather([null]);
  expect(
    at(ben)
      .topics()
      .map(({ topic }) => topic),
  ).not.toContain(WAITING_TOPIC);
  expect(flags(ben)).toEqual({ null: [] });
});

it('requests pass through a member, and only the proposed keys get a name and credit', async () => {
  const { at, flags, admit, print, wait, limit, lines } = await gather([
    'emil',
    'Émil',
    'Emil',
    'Zoë',
    'Ben',
  ]);
  expect(flags()).toMatchObject({
    emil: ['same_name'],
    Émil: ['same_name'],
    Zoë: [],
    Ben: ['name_taken'],
  });
  expect(await lines(ann)).toContain('5 newcomers ask to join');
  expect(await admit(print(2), print(4))).toMatchObject({ status: 'person_twice' });
  expect(await admit(print(2).slice(0, 8), `...${print(5).slice(-8)}`)).toMatchObject({ ok: true });
  await wait();
  expect([2, 3, 4, 5, 6].map(limit)).toEqual([10_000n, 0n, 0n, 10_000n, 0n]);
  expect(at(ben).network.genesis.names).toMatchObject({ emil: at(2).did, Zoë: at(5).did });
  expect(Object.keys(flags()).sort()).toEqual(['Ben', 'Emil', 'Émil']);
  expect(await admit(print(2))).toMatchObject({ status: 'nothing_new' });
  expect(await admit(print(4))).toMatchObject({
    status: 'name_needed',
    reason: expect.stringMatching(
      /propose member FINGERPRINT name NAME.*replace emil by FINGERPRINT$/,
    ),
  });
});

it('a wished name, "all" and a short fingerprint admit nobody, also beside a right one', async () => {
  const { admit, ask, print, accepted } = await gather(['Margarethe']);
  for (const typed of ['Margarethe', 'all', print(2).slice(-7), print(2).slice(0, 7)]) {
    expect(await admit(print(2), typed)).toMatchObject({ status: 'person_unknown' });
    expect(
      await ask(ann, 'propose', { kind: 'member', account: typed, name: 'Meg' }),
    ).toMatchObject({ status: 'person_unknown' });
  }
  expect(await accepted()).toEqual([0]);
});

it('a fingerprint that fits two keys means neither', async () => {
  const { at } = await gather([]);
  const keys = ['did:key:z6MkAAAAabcdefgh', 'did:key:z6MkBBBBabcdefgh'];
  expect(keyWith(at(ann), 'abcdefgh', keys)).toMatchObject({ status: 'person_ambiguous' });
  expect(keyWith(at(ann), 'Babcdefgh', keys)).toMatchObject({ value: keys[1] });
});

it('a name that is the fingerprint of another key means neither', async () => {
  const { ask, propose, print } = await gather(['emil', 'zoe']);
  await propose(ann, { kind: 'member', account: print(2), name: print(3) });
  expect(
    await ask(ann, 'propose', { kind: 'member', account: print(3), name: 'zoe' }),
  ).toMatchObject({ status: 'person_ambiguous' });
});

it('a key that wishes the name of a member replaces it by a fingerprint that no advice has', async () => {
  const { at, ask, admit, print, propose, wait } = await gather(['BEN', 'emil']);
  const old = at(ben).did;
  const advice = [
    waitingLines(waitingList(at(ann)))
      .slice(3)
      .join('\n'),
    (await admit(print(2))).reason.replace(print(2), ''),
    (await ask(ann, 'propose', { kind: 'member', account: print(2), name: 'ben' })).reason,
  ];
  for (const text of advice) {
    expect(text).toMatch(/Anybody can wish for this name, and a replacement cannot be undone/);
    expect(text).toMatch(/council propose replace ben by FINGERPRINT$/);
    expect(text).not.toContain(print(2).slice(-8));
  }
  const replace = (account) => ask(ann, 'propose', { kind: 'replace', replaces: 'ben', account });
  expect((await replace('FINGERPRINT')).reason).toMatch(/^in place of FINGERPRINT/);
  expect(await replace('emil')).toMatchObject({ status: 'person_unknown' });
  expect(await replace(print(2))).toMatchObject({ ok: true });
  await propose(ann, { kind: 'grant', accounts: [print(3)] });
  // PowerShell passes a list with spaces in place of its commas.
  await propose(ann, { kind: 'stewards', stewards: [`ann ${print(3)}`], quorum: 2 });
  await wait();
  expect(at(ann).council.successorOf(old)).toBe(at(2).did);
  expect(at(ann).credit(TOPIC, at(3).did).limit).toBe(10_000n);
  expect(at(ann).council.view().office.stewards).toContain(at(3).did);
});

it('a mistyped name as long as a fingerprint gets only its suggestion', async () => {
  const { admit, ask, print } = await gather(['Margarethe']);
  await admit(print(2));
  const { reason } = await ask(ann, 'propose', { kind: 'grant', accounts: ['Margarete'] });
  expect(reason).toMatch(/Did you mean Margarethe\?$/);
});

it('a changed wish, or a text that is no name, needs a name from the steward', async () => {
  const { wish, wait, flags, admit, propose, print, limit } = await gather(['emil', '\u001B[2J']);
  await wish(2, 'emil');
  await wait();
  expect(flags()).toEqual({ emil: [], null: [] });
  await wish(2, 'treasurer');
  await wait();
  expect(flags()).toEqual({ treasurer: ['asked_again'], null: [] });
  for (const index of [2, 3])
    expect(await admit(print(index))).toMatchObject({ status: 'name_needed' });
  await propose(ann, { kind: 'member', account: print(2), name: 'emil' });
  await wait();
  expect(limit(2)).toBe(10_000n);
});

it('a request is listed while its node is off, but not after 30 days', async () => {
  const { cluster, wait, flags } = await gather(['emil']);
  cluster.crash(2);
  for (const [days, names] of [
    [29, ['emil']],
    [31, []],
  ] as const) {
    for (const index of [ann, ben]) cluster.setClock(index, days * 86_400_000);
    await wait();
    expect(Object.keys(flags())).toEqual(names);
  }
});

it.each([-1, 1])('a request arrives from a clock that is off by %i day', async (days) => {
  const { cluster, wish, wait, flags } = await gather([null]);
  cluster.crash(2);
  cluster.setClock(2, days * 86_400_000);
  await cluster.start(2);
  await wish(2, 'emil');
  await wait();
  expect(flags()).toEqual({ emil: [] });
});

it('a steward who votes sees that the proposed key is not the one that asked', async () => {
  const { at, propose, lines, print, wait } = await gather(['emil', null], 2);
  await propose(ann, { kind: 'member', account: at(3).did, name: 'emil' });
  await wait();
  expect(await lines(ben)).toContain(`emil (${print(3)}) joins`);
});

it('two stewards admit a class of 24 by one command twice, and see the fingerprints', async () => {
  const places = Array.from({ length: 24 }, (_, index) => 2 + index);
  const { propose, vote, lines, accepted, print, wait, limit } = await gather(
    places.map((index) => `student ${index}`),
    2,
  );
  for (const shown of [2, 25]) {
    const id = await propose(ann, { kind: 'newcomers', fingerprints: places.map(print) });
    await wait();
    expect(await lines(ben)).toContain(`student ${shown} (${print(shown)})`);
    await vote(ben, id);
    await accepted(60_000);
  }
  expect(new Set(places.map(limit))).toEqual(new Set([10_000n]));
});

it('a flood fills the list, but blocks neither a DID, nor a later request, nor a sync', async () => {
  const { cluster, at, propose, wish, wait, flags, limit } = await gather(['emil', null]);
  const network = at(ben).network.id;
  const records = referenceLayers.records({ content: referenceLayers.content(), network });
  const place = {
    kind: 'icn/note/1',
    network,
    topic: WAITING_TOPIC,
    sequence: 1,
    previous: null,
    parents: [],
    timestamp: at(ben).now(),
  } as const;
  const flood = foundCooperative(REQUESTS_MAX + 20, { trust: false }).members.map(({ signer }) =>
    asJson(records.sign({ ...place, author: signer.did, body: { text: 'spam' } }, signer)),
  );
  await answerOf(cluster, at(ben).imported(WAITING_TOPIC, flood));
  await wait();
  expect(waitingList(at(ann)).waiting).toHaveLength(REQUESTS_MAX);
  expect(flags()).toEqual({ spam: ['same_name'] });
  expect(waitingLines(waitingList(at(ann))).at(-1)).toContain('The list is full');

  await propose(ann, { kind: 'member', account: at(2).did, name: 'emil' });
  await wish(3, 'late');
  await run(cluster, 90_000, 1_000);
  expect(limit(2)).toBe(10_000n);
  expect(flags()).toHaveProperty('late');
  const sync = (index: number) => answerOf(cluster, at(index).sync(15_000));
  for (const index of [ann, ben, 2]) expect(await sync(index)).toMatchObject({ isComplete: true });
  expect(await sync(3)).toMatchObject({ isComplete: false, refusing: [at(ben).did] });
});
