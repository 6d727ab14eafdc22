/** The page on disputes agrees with the code. */
import { afterAll, beforeAll, expect, it } from 'vitest';
import { DISPUTE_STATES } from '#contracts/ledger.ts';
import { RESOLUTIONS } from '#contracts/merge.ts';
import { QUARANTINE_REASONS, statusesOf, type QuarantineReason } from '#contracts/quarantine.ts';
import { resultOf, type Ran } from '#test/support/command.ts';
import {
  code,
  codesIn,
  hasTables,
  namesUnder,
  pageOf,
  sectionOf,
  table,
  tablesIn,
} from './page.ts';
import { found, idIn, type Cooperative } from './worked.ts';

const PAGE = 'disputes';

/** @typeTest */
const MEANINGS: { readonly [Reason in QuarantineReason]: string } = {
  InvariantViolation: 'The entry breaks a rule for its lines, or for its place in the chain',
  ConflictingTimestamp: "The entry is dated before its author's previous record",
  InvalidSignature: 'The record is forged or damaged: its id or its signature is wrong',
  ExceedsCreditLimit: 'The author would owe more than the credit limit allows',
  ForkConflict: 'The entry does not count because of a [fork](#forks)',
  Unauthorised: "The entry lowers another account's balance, or the dispute is not allowed",
};

const reasons = (): string =>
  table(
    ['reason', 'meaning and statuses'],
    QUARANTINE_REASONS.map((reason) => [
      code(reason),
      `${MEANINGS[reason]} (${statusesOf(reason).map(code).join(', ')}).`,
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

  await coop.must('bob', 'freeze account');
  forked = await coop.run('bob', 'pay alice 1');
  await coop.carry('bob', 'alice');
  const [, rival = ''] = / and (\w{8})/.exec(await coop.show('alice', 'ledger conflicts'))!;
  await coop.show('alice', `council propose checkpoint deciding ${rival}`);
  fork = coop.block();
  await coop.carry('alice', 'bob');
  decided = await coop.run('bob', 'pay alice 1');
});
afterAll(() => coop.close());

hasTables(PAGE, {
  'a dispute': () => dispute,
  'a fork': () => fork,
  'quarantine reasons': reasons,
});

it('quotes the refusal after a fork, which ends with the decision', () => {
  const [, words] = /is refused because "(.*?)"/.exec(pageOf(PAGE))!;
  const [, status] = /`pay` is refused with `(\w+)`/.exec(pageOf(PAGE))!;
  expect(forked.err).toContain(`${status}: ${words}`);
  expect(decided.code).toBe(0);
});

it('explains every state of a dispute', () => {
  expect(namesUnder(PAGE, 'States of a dispute')).toEqual(DISPUTE_STATES);
});

it('has every command of the quarantine', async () => {
  const [commands = []] = firstColumnsUnder('Quarantine');
  const { err } = await coop.run('alice', 'quarantine');
  const verbs = /quarantine (\w+(?: ID)?(?: \| \w+(?: ID)?)+)/.exec(err)![1]!.split(' | ');
  expect(commands).toEqual(verbs.map((verb) => `quarantine ${verb}`));
});

it('explains every list of the merge report', async () => {
  const [ofEntries = [], others = [], resolutions] = firstColumnsUnder('The merge report');
  const report = resultOf<object>(await coop.run('alice', 'ledger merge-report json'));
  const lists = Object.entries(report).flatMap(([name, value]) =>
    Array.isArray(value) ? [name] : [],
  );
  expect([...ofEntries, ...others].sort()).toEqual(lists.sort());
  expect(resolutions).toEqual(RESOLUTIONS);
});
