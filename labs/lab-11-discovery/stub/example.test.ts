/**
 * An example of your own tests. In a terminal, `npm run lab 11 test`
 * runs every file NAME.test.ts of this folder.
 */
import { expect, test } from 'vitest';
import { current, places, take } from './table.ts';

const ann = { did: 'ann', address: '10.0.0.7:7001' };

// The functions get the time as an argument, so a test never waits.
test('ann is in the table until her TTL ends', () => {
  const table = take([], 5_000, { ...ann, ttlSeconds: 120 });

  expect(current(table, 6_000)).toMatchObject([
    { ...ann, untilMs: 125_000 },
  ]);
  expect(current(table, 200_000)).toEqual([]);
});

test('a goodbye removes her', () => {
  const table = take([], 0, { ...ann, ttlSeconds: 120 });

  expect(take(table, 1_000, { ...ann, ttlSeconds: 0 })).toEqual([]);
});

test('the first address of a peer is kept', () => {
  expect(places([], { ...ann, untilMs: 120_000 })).toMatchObject([ann]);
});
