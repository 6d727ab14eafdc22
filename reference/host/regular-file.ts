/** Reads a whole file, after checking that it is a regular file and not too large. */
import { constants, open } from 'node:fs/promises';
import { retryWhileBusy } from '#start/busy-files.mjs';

/**
 * All bytes of a regular file of at most `bytesMax`. Rejects with the system's error, or with one that says why the
 * file is refused. `flags` are added to the flags of `open`.
 */
export const readRegular = async (path: string, bytesMax: number, flags = 0): Promise<Buffer> => {
  // Without O_NONBLOCK a pipe would wait for its writer. Windows has no such flag; undefined counts as 0.
  await using file = await retryWhileBusy(() =>
    open(path, constants.O_RDONLY | constants.O_NONBLOCK | flags),
  );
  const status = await file.stat();
  // A device or a pipe has no size and may never end.
  if (!status.isFile()) throw new Error('it is not a regular file');
  if (status.size > bytesMax) {
    throw new Error(`it has ${status.size} bytes, and the limit is ${bytesMax}`);
  }
  return await file.readFile();
};
