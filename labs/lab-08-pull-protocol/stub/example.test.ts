/**
 * An example of your own tests. In a terminal, `npm run lab 08 test`
 * runs every file NAME.test.ts of this folder.
 */
import { expect, test } from 'vitest';
import { entryOf, idOf, saltOf } from '#given/lab-08-pull-protocol';
import { lacking } from './clocks.ts';
import { fill, has, shape } from './filter.ts';
import { portion, unseen } from './pull.ts';

test('a higher counter gives a range', () => {
  expect(lacking({ ann: 4 }, { ann: 7 })).toMatchObject([
    { author: 'ann', from: 5, to: 7 },
  ]);
});

test('a filter has the ids that were put in', () => {
  // An id is a hash. With a name such as 'ann#1' in its place,
  // different entries would get the same bits.
  const ids = [idOf('ann#1'), idOf('ann#2')];
  const filter = fill(ids, saltOf('first request'));

  expect(filter.bits).toBe(shape(2).bits);
  expect(has(filter, idOf('ann#2'))).toBe(true);
});

test('a peer with nothing gets as much as its budget allows', () => {
  const first = entryOf('ann#1', [], 600);
  const second = entryOf('ann#2', ['ann#1'], 600);
  const missing = unseen(
    [first, second],
    fill([], saltOf('second request')),
  );

  expect(missing).toEqual([first, second]);
  expect(portion(missing, 1_000)).toEqual([first]);
});
