/** A test of your own: `npm run lab 90 test` runs every file NAME.test.ts in this folder. */
import { expect, test } from 'vitest';
import type { Did } from '#contracts/identifiers.ts';
import { lacking } from './lacking.ts';

const ann = 'ann' as Did;

test('a node that holds two of five entries lacks the last three', () => {
  const [held, claimed] = [new Map([[ann, 2]]), new Map([[ann, 5]])];
  expect(lacking(held, claimed)).toEqual([{ author: ann, from: 3, to: 5 }]);
});
