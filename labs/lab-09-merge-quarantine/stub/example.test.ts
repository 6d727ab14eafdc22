/**
 * An example of your own tests. In a terminal, `npm run lab 09 test`
 * runs every file NAME.test.ts of this folder.
 */
import { expect, test } from 'vitest';
import {
  DAY_MS,
  itemOf,
  signs,
  type Rule,
} from '#given/lab-09-merge-quarantine';
import { forksIn, standing } from './forks.ts';
import { createInbox } from './inbox.ts';
import { merge } from './merge.ts';

test('ann equivocates after her first entry', () => {
  const entries = [
    signs('ann#1'),
    signs('ann#2a', 'ann#1'),
    signs('ann#2b', 'ann#1'),
  ];

  expect(forksIn(entries).flat().toSorted()).toEqual([
    'ann#2a',
    'ann#2b',
  ]);
  expect(standing(entries).has('ann#1')).toBe(true);
});

test('a batch brings a new entry', () => {
  const allCount: Rule = (entries) =>
    new Set(entries.map(({ id }) => id));
  const report = merge(
    [signs('ann#1')],
    [signs('ben#1', null, ['ann#1'])],
    allCount,
  );

  expect(report.accepted).toEqual(['ben#1']);
});

test('an item is still there after a restart', () => {
  // The time is an argument, so a test can choose any day.
  const limits = { itemsMax: 3, ttlMs: 7 * DAY_MS };
  const inbox = createInbox(limits);
  inbox.add(1 * DAY_MS, itemOf('a', 'ann#2b'));
  const restarted = createInbox(
    limits,
    JSON.parse(JSON.stringify(inbox.save())),
  );

  expect(restarted.list(2 * DAY_MS).map(({ key }) => key)).toEqual([
    'a',
  ]);
});
