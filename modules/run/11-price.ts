/**
 * Chapter 11: four ways to save a state on the disk of this machine, and the fastest save of each. They take turns,
 * so that other work of the disk slows all of them. If `/tmp` is in memory, choose another folder.
 */
import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Disk } from '#given/lab-10-snapshot';
import { openFolder } from '#labs/lab-10-snapshot/folder.ts';
import { seal } from '#solutions/lab-10-snapshot/bytes.ts';
import { save as oneGeneration } from '#solutions/lab-10-snapshot/store.ts';
import { save as twoFiles } from '#solutions/lab-10-snapshot/wheats/two-files/store.ts';
import { save as twoGenerations } from '#solutions/lab-10-snapshot/wheats/two-generations/store.ts';

const FOLDER = tmpdir();
const SAVES = 30;
const STATE = 'ann 5, ben 12';

const WAYS = {
  'no sync at all            ': (disk: Disk, text: string): void => {
    disk.write('new', seal(text));
    disk.rename('new', 'state');
  },
  'two files in turn, 1 sync ': twoFiles,
  'one generation, 2 syncs   ': oneGeneration,
  'two generations, 2 syncs  ': twoGenerations,
};

const folder = mkdtempSync(join(FOLDER, 'price-'));
const ways = Object.entries(WAYS).map(([name, save], index) => {
  const disk = openFolder(join(folder, String(index)), () => {});
  return { name, save: () => save(disk, STATE), fastestMs: Infinity };
});
for (let count = 0; count < SAVES; count++) {
  for (const way of ways) {
    const beganAt = performance.now();
    way.save();
    way.fastestMs = Math.min(way.fastestMs, performance.now() - beganAt);
  }
}
for (const { name, fastestMs } of ways) console.log(`${name} ${fastestMs.toFixed(1)} ms`);
await rm(folder, { recursive: true });
