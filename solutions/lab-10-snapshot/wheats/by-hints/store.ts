/** What a learner writes who follows each third hint word for word. */
import type { Disk } from '#given/lab-10-snapshot';
import { seal, unseal } from './bytes.ts';

// After a failed fsync the file can contain anything, and a second fsync does not repair it. Let the error reach the
// caller. The next save writes the whole file again, even if the state is the same.
export const save = (disk: Disk, text: string): void => {
  // Write and sync the new state under a name that load does not read. After that, one single step must replace the
  // old state by the new one.
  disk.write('temporary', seal(text));
  disk.sync('temporary');
  disk.rename('temporary', 'snapshot');
  // Call sync for every file that load needs, after its last write. If the file is new or was renamed, call
  // syncFolder after that.
  disk.syncFolder();
};

export const load = (disk: Disk): string | undefined => {
  const bytes = disk.read('snapshot');
  return bytes === undefined ? undefined : unseal(bytes);
};
