/**
 * An example of your own tests. In a terminal, `npm run lab 10 test`
 * runs every file NAME.test.ts of this folder.
 */
import { expect, test } from 'vitest';
import { openDisk } from '#given/lab-10-snapshot';
import { seal, unseal } from './bytes.ts';
import { load, save } from './store.ts';

test('unseal gives the string back, unless bytes are missing', () => {
  const bytes = seal('ann 5, ben 12');

  expect(unseal(bytes)).toBe('ann 5, ben 12');
  expect(unseal(bytes.subarray(0, 5))).toBeUndefined();
});

test('a power cut after a save changes nothing', async () => {
  const disk = await openDisk();
  save(disk, 'ann 5, ben 12');

  for (const left of disk.afterPowerCut())
    expect(load(left)).toBe('ann 5, ben 12');
});

test('a power cut in a save leaves one of two states', async () => {
  const disk = await openDisk();
  save(disk, 'old');
  const stepsBefore = disk.steps.length;
  save(disk, 'new');

  for (const left of disk.afterPowerCut(stepsBefore + 1))
    expect(['old', 'new']).toContain(load(left));
});
