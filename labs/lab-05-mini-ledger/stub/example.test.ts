/**
 * An example of your own tests. In a terminal, `npm run lab 05 test`
 * runs every file NAME.test.ts of this folder.
 */
import { expect, test } from 'vitest';
import type { Entry } from '#given/lab-05-mini-ledger';
import { balancesOf, create, objection } from './ledger.ts';
import { createPast } from './past.ts';

/** An entry in which ann pays ben. */
const payment = (
  id: string,
  hours: bigint,
  parents: readonly string[],
): Entry => ({
  id,
  author: 'ann',
  links: parents,
  lines: [
    { account: 'ben', debit: hours },
    { account: 'ann', credit: hours },
  ],
});
const first = payment('ann#1', 4n, []);
const second = payment('ann#2', 7n, ['ann#1']);

test('a payment raises the balance of the worker', () => {
  expect(objection(first)).toBeUndefined();
  expect(balancesOf([first, second]).get('ben')).toBe(11n);
});

test('a parent is in the causal history', () => {
  const past = createPast();
  past.keep(first, true);
  expect(past.balance(second.links, 'ann')).toBe(-4n);
});

test('a ledger refuses an entry over the credit limit', () => {
  const ledger = create(() => 10n, createPast());
  expect(ledger.add(first)).toMatchObject([
    { id: 'ann#1', verdict: 'accepted' },
  ]);
  expect(ledger.verdictOf(second)).toBe('over_limit');
  expect(ledger.balances().get('ann')).toBe(-4n);
});
