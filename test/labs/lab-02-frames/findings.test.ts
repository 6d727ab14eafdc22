/** A finding shows a value as the code made it. */
import { expect, it } from 'vitest';
import { checkpoint } from '#labs/lab-02-frames/checkpoint.ts';
import { createDecoder } from '#solutions/lab-02-frames/frames.ts';
import { firstFinding } from '../lab-01-content-address/first-finding.ts';

it.each([
  [undefined, 'undefined'],
  [Number.NaN, 'NaN'],
  [-0, '-0'],
  ['true', '"true"'],
])('shows that end returns %s', (value, text) => {
  const frames = {
    createDecoder: (most: number) => ({ ...createDecoder(most), end: () => value }),
  };
  expect(firstFinding(checkpoint, '02.7', { frames })?.saw).toBe(`end() gives ${text}`);
});

it('reads no length from a frame that is too short to have one', () => {
  expect(
    firstFinding(checkpoint, '02.2', { frames: { frame: (body: Uint8Array) => body } }),
  ).toMatchObject({
    headline: 'The frame is shorter than a length prefix',
    saw: 'only a1',
  });
});
