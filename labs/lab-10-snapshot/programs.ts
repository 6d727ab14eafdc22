/**
 * Runs the small programs in the questions of lab 10 (snapshot), such as `write new, rename new state`, on the
 * simulated disk. It computes what the file `state` can contain after a power cut.
 */
import { createDisk, type DiskImage, type SimulatedDisk } from './disk.ts';
import type { Content, Step } from './given.ts';

const OLD = new TextEncoder().encode('the old state');
const NEW = new TextEncoder().encode('THE NEW STATE');

const isEqual = (left: Uint8Array, right: Uint8Array): boolean =>
  Buffer.from(left).equals(Buffer.from(right));

/** What `state` contains on this disk. */
const contentOf = (image: DiskImage): Content | 'missing' => {
  const bytes = createDisk({ image }).read('state');
  if (!bytes) return 'missing';
  if (bytes.length === 0) return 'empty';
  if (isEqual(bytes, OLD)) return 'old';
  if (isEqual(bytes, NEW)) return 'new';
  return bytes.every((byte) => byte === 0) ? 'zeros' : 'part';
};

/** A disk on which `state` contains the old state, and is synced. */
const startingDisk = (): SimulatedDisk => {
  const disk = createDisk();
  disk.write('state', OLD);
  return createDisk({ image: disk.image() });
};

/** Does one step; throws what the disk throws. */
const take = (disk: SimulatedDisk, step: Step): void => {
  const [verb, name = '', to = ''] = step.split(' ');
  if (step === 'sync folder') disk.syncFolder();
  else if (verb === 'write') disk.write(name, NEW);
  else if (verb === 'sync') disk.sync(name);
  else disk.rename(name, to);
};

/** What `state` can contain if the power is cut after 0 steps, after 1 step, and so on, up to the end. */
export const cutsOf = (
  steps: readonly Step[],
): readonly (readonly (Content | 'missing')[])[] => {
  const disk = startingDisk();
  for (const step of steps) take(disk, step);
  return Array.from({ length: steps.length + 1 }, (_, count) => [
    ...new Set(disk.cut(count).map(contentOf)),
  ]);
};
