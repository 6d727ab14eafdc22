/**
 * An example of your own tests. In a terminal, `npm run lab 01 test`
 * runs every file NAME.test.ts of this folder.
 */
import { expect, test } from 'vitest';
import { canonical, nameOf, read } from './content.ts';

test('canonical sorts the keys, and refuses NaN', () => {
  expect(canonical({ to: 'ben', hours: 5 })).toBe(
    '{"hours":5,"to":"ben"}',
  );
  expect(canonical({ hours: Number.NaN })).toBeUndefined();
});

test('nameOf hashes the content of a record', () => {
  // In place of SHA-256, this function shows what it was given.
  const showInput = (text: string): string => `hash of ${text}`;

  expect(nameOf({ id: 'a1', hours: 5 }, showInput)).toBe(
    'hash of {"hours":5}',
  );
});

test('read accepts a canonical form, but no duplicate key', () => {
  expect(read('{"hours":5}')).toEqual({ hours: 5 });
  expect(read('{"hours":5,"hours":500}')).toBeUndefined();
});
