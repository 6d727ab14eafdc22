/**
 * The reference's `save` and `load` for lab 10 (snapshot). `save` makes its disk calls in the same order as
 * `reference/host/snapshot-file.ts`, whose calls are asynchronous, unlike those of this lab. A test compares the two
 * orders.
 */
import type { Disk } from '../given.ts';
import { seal, unseal } from './bytes.ts';

const read = (disk: Disk, name: string): string | undefined => {
  const bytes = disk.read(name);
  return bytes && unseal(bytes);
};

export const save = (disk: Disk, text: string): void => {
  // A temporary file that a crash has left is not reused, because it may be longer than the new content.
  let number = 1;
  while (disk.read(`snapshot.${number}.tmp`)) number += 1;
  const temporary = `snapshot.${number}.tmp`;
  disk.write(temporary, seal(text));
  disk.sync(temporary);
  if (read(disk, 'snapshot') !== undefined) disk.rename('snapshot', 'snapshot.previous');
  disk.rename(temporary, 'snapshot');
  disk.syncFolder();
};

export const load = (disk: Disk): string | undefined =>
  read(disk, 'snapshot') ?? read(disk, 'snapshot.previous');
