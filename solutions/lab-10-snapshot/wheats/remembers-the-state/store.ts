/** A running program has one disk, so `load` reads the file once after each start and after each save. */
import type { Disk } from '#given/lab-10-snapshot';
import { seal, unseal } from '../../bytes.ts';

let loaded: string | undefined;

export const save = (disk: Disk, text: string): void => {
  loaded = undefined;
  disk.write('new', seal(text));
  disk.sync('new');
  disk.rename('new', 'state');
  disk.syncFolder();
};

export const load = (disk: Disk): string | undefined => {
  loaded ??= unseal(disk.read('state') ?? new Uint8Array());
  return loaded;
};
