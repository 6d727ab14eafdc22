/** The page on disputes agrees with the code. */
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { DISPUTE_STATES } from '#contracts/ledger.ts';
import { RESOLUTIONS } from '#contracts/merge.ts';
import { QUARANTINE_REASONS, statusesOf, type QuarantineReason } from '#contracts/quarantine.ts';
import { inProcess, resultOf, temporary, type Ran } from '#test/support/command.ts';
import {
  code,
  codesIn,
  hasTables,
  listOf,
  namesUnder,
  pageOf,
  sectionOf,
  tablesIn,
} from './page.ts';
import { found, idIn, inOneLine, type Cooperative } from './worked.ts';

const PAGE = 'disputes';

/** @typeTest */
const MEANINGS: { readonly [Reason in QuarantineReason]: string } = {
  InvariantViolation: 'a wrong line, or a wrong place in the chain',
  ConflictingTimestamp: 'dated before the previous record',
  InvalidSignature: 'forged or damaged',
  ExceedsCreditLimit: 'above the credit limit',
  ForkConflict: 'does not count because of a fork',
  Unauthorised: "not the author's to sign",
};

const reasons = (): string =>
  listOf(
    QUARANTINE_REASONS.map((reason) => [
      reason,
      `${MEANINGS[reason]} (${statusesOf(reason).map(code).join(', ')})`,
    ]),
  );

const firstColumnsUnder = (heading: string): string[][] =>
  tablesIn(sectionOf(PAGE, heading)).map((rows) => rows.flatMap(([first = '']) => codesIn(first)));

let coop: Cooperative;
let [dispute, fork] = ['', ''];
/** Payments of Bob while his fork is undecided, and after the decision. */
let forked: Ran;
let decided: Ran;

beforeAll(async () => {
  coop = await found();
  const entry = idIn(await coop.must('bob', 'pay alice 3 hours')).slice(0, 8);
  await coop.show('bob', `dispute ${entry} reason "paid twice"`);
  await coop.carry('bob', 'alice');
  await coop.show('alice', `refund ${entry}`);
  await coop.show('alice', 'disputes');
  dispute = coop.block();

  const backup = join(temporary(), 'backup');
  await coop.must('bob', `backup "${backup}"`);
  const paidInCopy = async (amount: string) => {
    const copy = join(temporary(), 'copy');
    await inProcess('restore', backup, 'data', copy);
    await inProcess('claim', 'anyway', 'data', copy);
    const { id } = resultOf<{ id: string }>(
      await inProcess('pay', 'alice', amount, 'json', 'data', copy),
    );
    return { id, copy };
  };
  // Ids are random, and the page shows the fork in which the first payment has the smaller one.
  let rivals;
  do rivals = [await paidInCopy('1'), await paidInCopy('2')] as const;
  while (rivals[0].id > rivals[1].id);
  for (const { copy } of rivals) {
    await inProcess('export', join(copy, 'books'), 'data', copy);
    await coop.must('bob', `import "${join(copy, 'books')}"`);
  }
  await coop.must('bob', 'claim anyway');
  forked = await coop.run('bob', 'pay alice 1');
  await coop.carry('bob', 'alice');
  const [, rival = ''] = / and (\w{8})/.exec(await coop.show('alice', 'ledger conflicts'))!;
  await coop.show('alice', `council propose checkpoint deciding ${rival}`);
  // The page explains the advice that follows in its own words.
  fork = coop.block().replace(/(?<=you voted for it\n).*/s, '    ...');
  await coop.carry('alice', 'bob');
  decided = await coop.run('bob', 'pay alice 1 anyway');
});
afterAll(() => coop.close());

hasTables(PAGE, {
  'a dispute': () => dispute,
  'a fork': () => fork,
  'quarantine reasons': reasons,
});

it('quotes the refusal after a fork, which ends with the decision', () => {
  const [, status, words] = /is refused with `(\w+)`: "(.*?)"/.exec(inOneLine(pageOf(PAGE)))!;
  expect(forked.err).toContain(`${status}: ${words}`);
  expect(decided.code).toBe(0);
});

it('a ruling changes the limits as in the example', async () => {
  const fresh = await found();
  await fresh.must('bob', 'pay alice 3');
  const entry = idIn(await fresh.must('bob', 'pay alice 3'));
  const id = idIn(await fresh.must('bob', `dispute ${entry} reason twice`));
  await fresh.carry('bob', 'alice');
  await fresh.must('alice', `council propose ruling ${id} from alice to bob amount 3 reason twice`);
  const text = inOneLine(sectionOf(PAGE, 'Hours that cannot be spent'));
  const [, balance, limit, grant] = /now (-\d+), but he may owe only (\d+).*?here `(.+?)`/.exec(
    text,
  )!;
  const shown = await fresh.must('alice', 'balances');
  expect(shown).toMatch(new RegExp(`^bob +${balance}.00 +${limit}.00`, 'm'));
  expect(shown).toContain(grant);
  await fresh.must('alice', 'council propose grant bob baseline 200');
  expect(await fresh.must('alice', 'balances')).not.toContain('short of credit');
});

it('explains every state of a dispute', () => {
  expect(namesUnder(PAGE, 'States of a dispute')).toEqual(DISPUTE_STATES);
});

it('explains every list of the merge report', async () => {
  const [named = [], resolutions] = firstColumnsUnder('The merge report');
  const report = resultOf<object>(await coop.run('alice', 'ledger merge-report json'));
  const lists = Object.entries(report).flatMap(([name, value]) =>
    Array.isArray(value) ? [name] : [],
  );
  expect(named.sort()).toEqual(lists.sort());
  expect(resolutions).toEqual(RESOLUTIONS);
});
