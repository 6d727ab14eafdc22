/** What each guard of a learner's own node prevents, in simulated nodes. */
import { describe, expect, it } from 'vitest';
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import { asJson, type SignedRecord } from '#contracts/records.ts';
import { findLab } from '#labs/catalog.ts';
import { mutantsOf, withWheat } from '#labs/harness/matrix/subjects.ts';
import { runMethod } from '#reference/operations/methods.ts';
import { TOPIC } from '#reference/sim/cluster.ts';
import { answerOf, exportOf, problemsOf, recordsOf } from '#test/support/clusters.ts';
import { ann, ben, cleo, dan } from '#test/support/stewards.ts';
import { found, live, load } from './life.ts';

const solution = (number: string) => load(findLab(number)!);
const edited = (number: string, file: string, find: string, replace: string) =>
  load(findLab(number)!, [{ file, find, replace }]);
const mutant = async (number: string, name: string) => {
  const lab = findLab(number)!;
  return load(lab, (await mutantsOf(lab)).find((each) => each.name === name)!.edits);
};

const importInto = (life: Awaited<ReturnType<typeof found>>, records: readonly SignedRecord[]) =>
  answerOf(life.cluster, life.at(ann).imported(TOPIC, records.map(asJson)));

it.each([
  ['01', 'sorts-lists', 'content nameOf'],
  ['05', 'add-forgets-the-limit', 'ledger verdictOf'],
  ['06', 'id-is-enough', 'records open'],
  ['07', 'passes-copies-on', 'gossip receive'],
  ['07', 'sooner-unchecked', 'gossip receive'],
  ['09', 'first-come', 'quarantine standing'],
])('goes on with %s %s, and warns about %s', async (number, name, culprit) => {
  const life = await live([await mutant(number, name)]);
  expect([...life.warnings.keys()]).toContain(culprit);
  expect(life.failures).toEqual([]);
  expect(exportOf(life.place(ann))).toBe(exportOf(life.place(ben)));
  await life.expectWhole();
});

it.each([
  ['02', 'drops-the-last-byte', 'misreads a chunk'],
  ['07', 'opens-nothing', 'the reference refuses: signature_invalid'],
  ['07', 'announces-unstored', 'does not deliver a record that this node has signed'],
  ['07', 'newest-first', 'before one of its parents'],
  ['07', 'no-dedup', 'a second time'],
  ['07', 'log-outside-create', 'does not fit'],
  ['08', 'short-salt', 'reconciliation fill: makes a pull that peers refuse'],
])('stops with %s %s: %s', async (number, name, words) => {
  const life = await live([await mutant(number, name)]);
  expect(life.failures).toEqual([expect.stringContaining(words)]);
  await life.expectWhole();
});

describe('the own chain', () => {
  it('gets each number once, although the clock of the log stands still', async () => {
    const life = await live([
      await edited('07', 'log.ts', '[[author, sequence]]', '[[author, 1]]'),
    ]);
    const own = recordsOf(life.place(ann)).filter(({ author }) => author === life.place(ann).did);
    expect(own.map(({ sequence }) => sequence)).toEqual([1, 2, 3, 4, 5]);
    expect([...life.warnings.keys()]).toEqual(['gossip clock']);
    await life.expectWhole();
  });

  it('is not continued while an own record waits for an earlier one', async () => {
    const before = await found([]);
    await before.trade();
    await before.trade();
    const signed = recordsOf(before.place(ann));

    const life = await found([await solution('07')]);
    const payment = { currency: 'hours', to: life.place(ben).did, amount: 1n };
    const pay = () => answerOf(life.cluster, life.at(ann).pay(payment));
    await importInto(
      life,
      signed.filter(({ sequence }) => sequence === 2),
    );
    expect(await pay()).toMatchObject({ status: 'sequence_conflict' });
    await importInto(life, signed);
    await answerOf(life.cluster, life.at(ann).claim());
    expect(await pay()).toMatchObject({ ok: true });
  });

  it('can be frozen', async () => {
    const life = await found([await solution('07')]);
    await answerOf(life.cluster, life.at(ann).freeze());
    await life.wait(30_000);
    expect(life.at(ben).knowledge(TOPIC).forked()).toEqual([life.place(ann).did]);
  });
});

describe('the council', () => {
  it("certifies the reference's balances, while the node shows wrong ones", async () => {
    const life = await found([await mutant('05', 'debit-and-credit-reversed')]);
    await life.trade();
    await life.propose(ann, { kind: 'checkpoint' });
    expect(await life.accepted()).toEqual([1]);
    expect(life.balances(ben)).toEqual([2n, -1n, -1n, 0n]);
    expect(life.balances(ann)).not.toEqual(life.balances(ben));
    await life.expectWhole();
  });

  it('ends the difference between two rules for forks', async () => {
    const lab = findLab('09')!;
    const life = await live([await withWheat(lab, 'no-rival', (folder) => load(lab, [], folder))]);
    expect(life.balances(ann)).not.toEqual(life.balances(ben));
    const [chosen] = life.at(ann).conflicts(TOPIC)[0]!.conflict.children;
    const id = await life.propose(ann, { kind: 'checkpoint', deciding: [chosen!] });
    await life.wait(2_000);
    for (const steward of [ann, ben]) await life.ask(steward, 'vote', { id });
    await life.wait(30_000);
    expect(life.balances(ann)).toEqual(life.balances(ben));
  });

  it('is waited for by an entry that names its certificate', async () => {
    const before = await found([]);
    const id = await before.propose(ann, {
      kind: 'grant',
      accounts: ['cleo'],
      baseline: '5',
      cap: '9',
    });
    await before.wait(2_000);
    for (const steward of [ann, ben]) await before.ask(steward, 'vote', { id });
    await before.wait(20_000);
    before.cluster.pay(cleo, ben, 3n);
    await before.wait(2_000);
    const votes = [...before.place(ben).exported(COUNCIL_TOPIC)].map((line) => JSON.parse(line));

    const life = await found([await solution('05'), await solution('07')]);
    await importInto(life, recordsOf(before.place(ben)));
    expect(recordsOf(life.place(ann))).toEqual([]);
    await answerOf(life.cluster, life.at(ann).imported(COUNCIL_TOPIC, votes));
    expect(life.balances(ann)).toEqual([0n, 3n, -3n, 0n]);
    expect([...life.warnings, ...life.failures]).toEqual([]);
  });
});

it('opens a store with five entries of one fork without the gossip that kept them', async () => {
  const life = await found([await solution('07')]);
  const sign = (amount: number) =>
    life.liar.sign({ after: undefined, to: life.place(ben), amount });
  await importInto(life, [1, 2, 3, 4, 5].map(sign));
  await life.trade();
  await life.wait(60_000);
  expect(life.balances(ann)[dan]).toBeLessThan(0n);
  expect(life.balances(ann)).toEqual(life.balances(ben));
  expect(problemsOf(life.place(ann))).toEqual([]);
  await life.expectWhole();
});

it("keeps the items of the learner's inbox for a node without it, except those that were dropped", async () => {
  const life = await live([await solution('09')]);
  const keys = () =>
    life
      .at(ann)
      .quarantine.list()
      .map(({ key }) => key);
  const [dropped, ...kept] = keys();
  expect(kept).toHaveLength(2);
  await answerOf(life.cluster, life.at(ann).quarantine.drop(dropped!));
  expect(keys()).toEqual(kept);
  await life.expectWhole();
  expect(keys()).toEqual(kept);
});

it('keeps a private topic from a peer whom the trust layer lets in', async () => {
  const life = await found([await edited('04', 'trust.ts', 'rule.allowed.includes(peer)', 'true')]);
  const [self, friend, other] = [ann, ben, cleo].map((index) => life.place(index).did);
  const trust = life.layers.trust({
    self: self!,
    genesis: life.cluster.cooperative.genesis,
    accessOf: () => ({ access: 'Private', allowed: [friend!] }),
    now: () => 0,
  });
  expect([friend!, other!].map((peer) => trust.mayRead('garden:plans', peer))).toEqual([
    true,
    false,
  ]);
  expect([...life.warnings.keys()]).toEqual(['trust mayEnter']);
});

it("shows an account that only the learner's rule pays, and the limits of the reference", async () => {
  const lab = findLab('09')!;
  const life = await found([
    await withWheat(lab, 'every-rival', (folder) => load(lab, [], folder)),
  ]);
  const sign = (to: number) => life.liar.sign({ after: undefined, to: life.place(to), amount: 50 });
  await importInto(life, [ben, cleo].map(sign));
  await life.wait(60_000);
  expect(life.balances(ann)).toEqual([0n, 50n, 50n, -100n]);
  const limitsOn = async (index: number) => {
    const answer = await runMethod(life.at(index), 'ledger.balance', {});
    return JSON.stringify(answer)
      .match(/"limit":"[\d.]+"/g)!
      .sort();
  };
  expect(await limitsOn(ann)).toEqual(await limitsOn(ben));
});

it.each([
  ["{ effect: 'log', event: 'new_author', claim: asJson(record) }", false],
  ["{ effect: 'log', event: 'record_id_mismatch', claim: asJson(record), detail: {} }", false],
  ["{ effect: 'broadcast', peer: from, message: {} }", true],
  ['[sendDigest(from)]', true],
])('stores every payment beside the effect %s', async (effect, isNamed) => {
  const deliver = "{ effect: 'deliver', record }";
  const life = await live([await edited('07', 'gossip.ts', deliver, `${deliver}, ${effect}`)]);
  expect(life.cluster.acknowledged.size).toBe(17);
  expect(life.warnings.has('gossip publish')).toBe(isNamed);
  await life.expectWhole();
});

it('counts and quarantines a forgery in a long import, as the reference does', async () => {
  const life = await found([await solution('07')]);
  const chain: SignedRecord[] = [];
  while (chain.length < 300)
    chain.push(life.liar.sign({ after: chain.at(-1), to: life.place(ben), amount: 1 }));
  const forged = { ...chain.pop()!, timestamp: 1 };
  expect(await importInto(life, [...chain, forged])).toMatchObject({
    taken: 299,
    refused: 1,
    outside: [{ index: 299, why: 'record_id_mismatch' }],
  });
  expect(life.at(ann).quarantine.list()).toMatchObject([{ id: forged.id }]);
});

it('gives a restored peer all its entries, although the gossip serves one too few', async () => {
  const life = await found([await mutant('07', 'serves-without-the-last')]);
  const { cluster, wait } = life;
  const { disk, notes } = life.place(ben);
  await life.trade();
  cluster.crash(cleo);
  const backup = { disk: disk.copy(), notes: notes.copy() };
  cluster.pay(ben, ann, 2n);
  await wait(2_000);
  cluster.crash(ben);
  disk.restore(backup.disk);
  notes.restore(backup.notes);
  await cluster.start(ben);
  await wait(30_000);
  cluster.pay(ben, ann, 3n);
  await wait(30_000);
  expect(life.at(ann).knowledge(TOPIC).clock().get(life.place(ben).did)).toBe(3);
  expect(life.at(ann).knowledge(TOPIC).forked()).toEqual([]);
});

it('stays in the council with a limiter that refuses everybody', async () => {
  const life = await found([await edited('04', 'trust.ts', 'tokens < 1', 'tokens > 1')]);
  await life.trade();
  await life.propose(ben, { kind: 'checkpoint' });
  expect(await life.accepted()).toEqual([1]);
  expect([...life.warnings.keys()]).toEqual(['trust createLimiter']);
});
