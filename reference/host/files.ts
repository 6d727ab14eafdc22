/** Implements the contract `Files` on the real file system, through node:fs. */
import { constants, link, open, readdir, stat, unlink } from 'node:fs/promises';
import type { Files } from '#contracts/files.ts';
import { rename, retryWhileBusy } from '#start/busy-files.mjs';
import { readRegular } from './regular-file.ts';

/** The error codes for a call that a file system does not support. */
const UNSUPPORTED: readonly string[] = ['EINVAL', 'ENOSYS', 'ENOTSUP', 'EOPNOTSUPP'];

export const systemFiles: Files = {
  read: (path, bytesMax) => readRegular(path, bytesMax, constants.O_NOFOLLOW),
  list: (folder) => readdir(folder),
  async create(path, mode) {
    const file = await open(path, 'wx', mode);
    return {
      write: async (bytes, position) =>
        (await file.write(bytes, 0, bytes.length, position)).bytesWritten,
      sync: () => file.sync(),
      close: () => file.close(),
    };
  },
  async reopen(path) {
    // On Linux, O_DSYNC saves a call. On macOS it leaves the bytes in the drive's cache, which `datasync` flushes.
    const flag = process.platform === 'linux' ? constants.O_DSYNC : undefined;
    const file = await retryWhileBusy(() => open(path, constants.O_RDWR | (flag ?? 0)));
    return {
      async writeDurably(bytes, position) {
        for (let written = 0; written < bytes.length;) {
          const left = bytes.length - written;
          written += (await file.write(bytes, written, left, position + written)).bytesWritten;
        }
        if (flag === undefined) await file.datasync();
      },
      close: () => file.close(),
    };
  },
  async stamp(path) {
    const { ino, ctimeNs, birthtimeNs } = await stat(path, { bigint: true });
    return { inode: String(ino), changed: String(ctimeNs), created: String(birthtimeNs) };
  },
  rename,
  link,
  remove: unlink,
  async syncFolder(path) {
    if (process.platform === 'win32') return; // Folders cannot be opened there; NTFS logs its names.
    await using folder = await open(path, 'r');
    try {
      await folder.sync();
    } catch (error) {
      // Some network drives and FUSE file systems cannot do this for a folder.
      if (!UNSUPPORTED.includes(String((error as NodeJS.ErrnoException).code))) throw error;
    }
  },
};
