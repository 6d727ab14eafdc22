/**
 * Two files in turn, written over in place. The larger number is the newer state, so that no name ever changes.
 *
 * A save writes over the older state. So the newer one must be durable, and not only in the page cache.
 */
import type { Disk } from '#given/lab-10-snapshot';
import { seal, unseal } from '../../bytes.ts';

interface Kept {
  readonly number: number;
  readonly text: string;
}

const nameOf = (number: number): string => (number % 2 === 0 ? 'even' : 'odd');

const newest = (disk: Disk): Kept | undefined => {
  const found: Kept[] = [];
  for (const name of ['even', 'odd']) {
    const bytes = disk.read(name);
    const whole = bytes && unseal(bytes);
    if (whole !== undefined) found.push(JSON.parse(whole) as Kept);
  }
  return found.sort((left, right) => right.number - left.number)[0];
};

/** The newest state is durable. After a start this is not known: the program before can have been killed. */
let isDurable = false;

export const save = (disk: Disk, text: string): void => {
  const last = newest(disk);
  if (last && !isDurable) {
    disk.sync(nameOf(last.number));
    disk.syncFolder();
  }
  isDurable = true;
  const number = (last?.number ?? 0) + 1;
  const name = nameOf(number);
  try {
    disk.write(name, seal(JSON.stringify({ number, text })));
    disk.sync(name);
    // Both names are on the disk after the first two saves.
    if (number <= 2) disk.syncFolder();
  } catch (error) {
    // The new state can still be read, but the disk may not have it. So it is made unreadable.
    disk.write(name, new Uint8Array(1));
    throw error;
  }
};

export const load = (disk: Disk): string | undefined => newest(disk)?.text;
