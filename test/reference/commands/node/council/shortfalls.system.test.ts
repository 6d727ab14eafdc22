/** Balances that cannot be spent: the kit names the cause, and its printed commands make each member whole, once. */
import { writeFileSync } from 'node:fs';
import { afterAll, expect, it } from 'vitest';
import { quoted } from '#reference/terminal/text.ts';
import { cleanUp, inProcessOf, resultOf } from '#test/support/command.ts';
import { advisedIn, foundLane, type Lane } from '#test/support/lane.ts';
import { releasedCommands } from '#test/support/released-commands.ts';

afterAll(cleanUp);

const GRANT = 'council propose grant';

const cures = async ({ must }: Lane) => advisedIn(await must('ines', 'council status'), GRANT);

/** Types the one advised grant. No other is advised after it. */
const cure = async (lane: Lane) => {
  const advised = await cures(lane);
  expect(advised).toHaveLength(1);
  await lane.must('ines', advised[0]!);
  expect(await cures(lane)).toEqual([]);
};

/** otto pays from two directories, and the steward gets both entries. Returns their ids, the smaller first. */
const fork = async ({ copy, pay, carry }: Lane, words = 'pia 1') => {
  await copy('otto', 'again');
  const ids = [
    await pay('otto', `${words} memo spring`),
    await pay('again', `${words} memo winter`),
  ];
  await carry('otto', 'ines');
  await carry('again', 'ines');
  return ids.sort();
};

const decide = async ({ must, carry }: Lane, id: string) => {
  await must('ines', `council propose checkpoint deciding ${id}`);
  await carry('ines', 'again');
  await must('again', 'claim anyway');
};

/** The payer disputes a payment to ines, and the steward gives a part of it back. */
const rule = async (
  { pay, result, carry, must }: Lane,
  payer: string,
  paid: number,
  back: number,
) => {
  await carry('ines', payer);
  const entry = await pay(payer, `ines ${paid}`);
  const { id } = await result<{ id: string }>(payer, `dispute ${entry} reason leaks`);
  await carry(payer, 'ines');
  return must('ines', `council propose ruling ${id} from ines to pia amount ${back} reason leaks`);
};

it('leads from a restore to spent hours by printed advice, and the release computes the same', async () => {
  const lane = await foundLane();
  const { run, must, result, carry, key, enter, mayOwe, at } = lane;
  await must('ines', `${GRANT} otto baseline 20`);
  await carry('ines', 'otto');
  await fork(lane);
  expect(await cures(lane)).toEqual([]);
  const [look] = advisedIn(await must('ines', 'council status'), 'ledger');
  const conflicts = await must('ines', look!);
  expect(advisedIn(conflicts, 'council propose checkpoint deciding ID')).toHaveLength(1);
  await decide(lane, / and (\w+)/.exec(conflicts)![1]!);

  const { keyWarning } = await result<{ keyWarning: string }>('again', 'pay pia 15 anyway');
  expect(await result('again', 'status')).toMatchObject({ keyWarning });
  await carry('again', 'ines', 'pia');
  const refusal = (await run('pia', 'pay ines 14')).err;
  expect(refusal).toMatch(
    /^over_limit: your balance is 16.00 hours, but you can spend only 11.05.*otto.*fork/,
  );

  const [replace] = advisedIn(await must('again', 'status'), 'council propose replace');
  await must('ines', replace!.replace(/NEW$/, await key('new')));
  await enter('new');
  expect(await must('ines', 'council status')).toContain(`cap 35.00 data ${quoted(at('ines'))}\n`);
  expect(advisedIn(refusal, GRANT)).toEqual(await cures(lane));
  expect(advisedIn(await must('pia', 'balances'), GRANT)).toEqual(await cures(lane));
  await cure(lane);
  expect(await must('ines', 'balances')).not.toMatch(/fork|short/);

  // Without a fork, she could owe 10 and a twentieth of the 18 hours that she has earned.
  await carry('ines', 'new');
  expect(await must('new', 'pay pia 2')).not.toContain('warning');
  await carry('new', 'pia');
  expect((await run('pia', 'pay ines 28.91')).code).toBe(1);
  await must('pia', 'pay ines 28.90');
  await carry('pia', 'ines');
  expect([await mayOwe('pia'), await mayOwe('otto')]).toEqual(['10.90', '20.00']);

  const books = await lane.exported('ines');
  const { accounts } = await result<{ accounts: unknown }>('ines', 'balances');
  const released = inProcessOf(await releasedCommands());
  await released('init', 'data', at('released'));
  await released('join', at('ines/network.json'), 'data', at('released'));
  await released('import', books, 'data', at('released'));
  expect(resultOf(await released('balances', 'json', 'data', at('released')))).toMatchObject({
    accounts,
  });
});

it('cures each payment of a forked key once, settled or not, and keeps a raise between them', async () => {
  const lane = await foundLane('baseline 10 cap 10');
  const { must, carry, mayOwe } = lane;
  await decide(lane, (await fork(lane))[0]!);
  for (const limit of ['10.00', '27.00']) {
    await must('again', 'pay pia 3 anyway');
    await carry('again', 'ines');
    await cure(lane);
    expect(await mayOwe('pia')).toBe(limit);
    await must('ines', 'council propose checkpoint');
    expect(await cures(lane)).toEqual([]);
    await must('ines', `${GRANT} pia baseline 30`);
  }
});

it('restores the limit that a settled payee had before a late conflicting entry', async () => {
  const lane = await foundLane();
  const { must, carry, copy, mayOwe } = lane;
  await copy('otto', 'again');
  await must('otto', 'pay ines 1');
  await must('otto', 'pay pia 8');
  await carry('otto', 'ines');
  await must('ines', 'council propose checkpoint');
  await must('ines', `${GRANT} pia baseline 50 cap 60`);
  const before = await mayOwe('pia');
  await must('again', 'pay ines 1 memo late');
  await carry('again', 'ines');
  expect(await mayOwe('pia')).toBe('42.00');
  await cure(lane);
  expect(await mayOwe('pia')).toBe(before);
});

it('cures a fork in an added currency, and warns of no payment in another', async () => {
  const lane = await foundLane();
  const { must, carry, mayOwe, at } = lane;
  await must('ines', 'council propose currency eggs decimals 0 cap 12');
  await carry('ines', 'otto');
  await decide(lane, (await fork(lane, 'pia 1 eggs'))[1]!);
  expect(await must('again', 'pay pia 1 hours')).not.toContain('warning');
  writeFileSync(at('list.csv'), 'to,amount,currency\npia,6,eggs\n');
  expect((await lane.run('again', 'pay from', at('list.csv'))).err).toContain('column "anyway"');
  writeFileSync(at('list.csv'), 'to,amount,currency,anyway\npia,6,eggs,yes\n');
  expect(await must('again', 'pay from', at('list.csv'))).toContain('warning: this key has a fork');
  await carry('again', 'ines');
  await cure(lane);
  expect(await mayOwe('pia', 'eggs')).toBe('12');
});

it('cures rulings, also across a replaced key, and advises nothing for the replacement itself', async () => {
  const lane = await foundLane();
  const { must, key, enter, mayOwe } = lane;
  expect(advisedIn(await rule(lane, 'pia', 4, 3), GRANT)).toEqual(await cures(lane));
  await cure(lane);
  await rule(lane, 'pia', 9, 2);
  await must('ines', `council propose replace pia by ${await key('new')}`);
  await enter('new');
  expect(await mayOwe('pia')).toBe('8.00');
  await cure(lane);
  expect(await mayOwe('pia')).toBe('10.00');
  await rule(lane, 'new', 1, 1);
  await cure(lane);
  expect(await mayOwe('pia')).toBe('10.00');

  await must('ines', 'pay otto 7');
  await must('ines', `council propose replace otto by ${await key('other')}`);
  expect(await cures(lane)).toEqual([]);
});

it.each([
  ['a founding limit', false, false],
  ['a cured founding limit', false, true],
  ['a raised limit', true, false],
  ['a cured raised limit', true, true],
])('makes a payee with %s whole once, if she loses her key', async (_, isRaised, isCured) => {
  const lane = await foundLane();
  const { must, carry, key, mayOwe } = lane;
  if (isRaised) await must('ines', `${GRANT} pia baseline 50 cap 60`);
  await decide(lane, (await fork(lane))[0]!);
  await must('again', 'pay pia 9 anyway');
  await carry('again', 'ines');
  if (isCured) await cure(lane);
  await must('ines', `council propose replace pia by ${await key('new')}`);
  if (isRaised && !isCured) await cure(lane);
  expect(await cures(lane)).toEqual([]);
  expect(await mayOwe('pia')).toBe(isRaised ? '50.50' : '10.50');
});

it('explains an undecided fork, and grants nothing for it, also after a decided one', async () => {
  const lane = await foundLane();
  const { run, must, carry, copy } = lane;
  await decide(lane, (await fork(lane))[0]!);
  await copy('again', 'third');
  await must('again', 'pay pia 4 anyway');
  await must('third', 'pay pia 5 anyway');
  await carry('again', 'ines');
  await carry('third', 'ines');
  await carry('ines', 'pia');
  expect(await cures(lane)).toEqual([]);
  expect((await run('pia', 'pay ines 12')).err).toMatch(/otto, because its fork is undecided\n$/);
});

it('shows a freeze as what it is, and never advises to decide it or to grant for it', async () => {
  const { run, must, carry, copy, at } = await foundLane();
  await copy('otto', 'thief');
  await must('otto', 'pay ines 1');
  await must('otto', 'freeze account');
  await must('thief', 'pay pia 4');
  await must('thief', 'pay pia 5');
  await carry('thief', 'ines');
  await carry('otto', 'ines');
  await carry('ines', 'pia');
  writeFileSync(at('list.csv'), 'to,amount\npia,1\n');
  const seen = [
    await run('otto', 'pay pia 1'),
    await run('otto', 'pay from', at('list.csv')),
    await run('otto', 'status'),
    await run('pia', 'pay ines 19'),
  ];
  for (const command of [
    'balances',
    'council status',
    'ledger conflicts',
    'quarantine list',
    'history otto',
    'history otto csv',
  ]) {
    seen.push(await run('ines', command));
  }
  for (const { out, err } of seen) {
    expect(out + err).toContain('frozen');
    expect(out + err).not.toMatch(/deciding|propose grant|same number/);
  }
});

it('takes no double spend for a freeze, whatever its memos are', async () => {
  const { must, carry, copy } = await foundLane();
  await copy('otto', 'again');
  await must('otto', 'pay pia 9 memo', 'the owner stops this account: one of two');
  await must('again', 'pay ines 9 memo', 'the owner stops this account: two of two');
  await carry('otto', 'ines');
  await carry('again', 'ines');
  expect(await must('ines', 'council status')).toContain('otto has an undecided fork');
});
