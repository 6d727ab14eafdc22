/** The hash that lab 10 gives to learners is SHA-256. */
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { hash } from '#given/lab-10-snapshot';

const expected = (data: string | Uint8Array): string =>
  createHash('sha256').update(data).digest('hex');

test('it agrees with node:crypto for every length of padding, and for many blocks', () => {
  const bytes = Uint8Array.from({ length: 70_001 }, (_, index) => index % 251);
  for (const length of [...Array(200).keys(), 70_000]) {
    const view = bytes.subarray(1, 1 + length);
    expect(hash(view)).toBe(expected(view));
  }
});

test('a string is hashed in UTF-8', () => {
  for (const text of ['', 'abc', 'Öl 🌱', '\uD800']) expect(hash(text)).toBe(expected(text));
});

test('anything else is refused', () => {
  expect(() => hash([1, 2] as never)).toThrow(TypeError);
});
