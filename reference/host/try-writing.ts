/** Tests whether files can be written to a folder. */
import { existsSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { removeFile } from '#start/busy-files.mjs';

/** Small files may still find room on a disk that is full for all others. */
const TRIED_BYTES = 65_536;

/**
 * Writes a file into the folder, or into its nearest existing parent, and removes it.
 *
 * @throws Error the system's error, with the folder as its `path`
 */
export const tryWriting = (folder: string): void => {
  if (!existsSync(folder)) {
    tryWriting(path.dirname(folder));
    return;
  }
  const file = path.join(folder, `.tried-${process.pid}`);
  try {
    writeFileSync(file, Buffer.alloc(TRIED_BYTES));
  } catch (error) {
    throw Object.assign(error as Error, { path: folder });
  } finally {
    try {
      removeFile(file);
    } catch {
      // A file that cannot be written cannot be removed either.
    }
  }
};
