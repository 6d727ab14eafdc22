/**
 * An example of your own tests. In a terminal, `npm run lab 02 test`
 * runs every file NAME.test.ts of this folder.
 */
import { expect, test } from 'vitest';
import { bytesOf, hexOf } from '#given/lab-02-frames';
import { createDecoder, frame } from './frames.ts';

test('frame puts the length in front of the body', () => {
  expect(hexOf(frame(bytesOf('a1 a2')))).toBe('00 00 00 02 a1 a2');
});

test('a body comes with the chunk that completes it', () => {
  const decoder = createDecoder(100);

  expect(decoder.push(bytesOf('00 00 00 02 a1'))).toEqual([]);
  expect(decoder.push(bytesOf('a2')).map(hexOf)).toEqual(['a1 a2']);
  expect(decoder.end()).toBe(true);
});

test('a length above the limit is refused', () => {
  const decoder = createDecoder(100);

  expect(decoder.push(bytesOf('00 00 01 00'))).toEqual([
    'frame_too_large',
  ]);
});
