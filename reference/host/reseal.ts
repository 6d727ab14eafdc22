/**
 * Replaces a key file by one with the same seed and a new passphrase. A crash leaves the old file or the new one
 * (durable-file.ts), and the temporary file only ever holds the sealed seed.
 *
 * Of several processes at once, at most one succeeds. They need no lock, which a crash would leave behind. Each writes
 * its temporary file, removes those of all others, checks that the key file is still the old one, and renames. So a
 * rival has either renamed before that check, or has no file left to rename, or will do the same to this process.
 */
import { chown, stat } from 'node:fs/promises';
import { basename } from 'node:path';
import { Fault } from '#contracts/faults.ts';
import type { Files } from '#contracts/files.ts';
import { diskAdvice } from './disk-advice.ts';
import { leftOvers, writeFileDurably } from './durable-file.ts';
import { whyUnwritable } from './file-reason.ts';
import { systemFiles } from './files.ts';
import { KEY_FILE_BYTES_MAX, keyFileText, unsealText } from './key-file.ts';

export interface Resealing {
  /** The bytes of the key file, read before its seed was. */
  readonly old: Uint8Array;
  readonly seed: Uint8Array;
  readonly passphrase: string;
  /** The cost of scrypt, as for `createKeyFile`. */
  readonly cost?: number;
  /** By default, the system's own files. */
  readonly files?: Files;
}

/**
 * The file operations for replacing `path`. If root writes a new file, it gets the owner of `path`, because a service
 * must still read its key.
 */
const filesLike = (path: string): Files => ({
  ...systemFiles,
  async create(temporary, mode) {
    const { uid, gid } = await stat(path);
    const file = await systemFiles.create(temporary, mode);
    if (process.getuid?.() !== 0 || uid === 0) return file;
    return { ...file, sync: () => chown(temporary, uid, gid).then(() => file.sync()) };
  },
});

const overtaken = (path: string): Fault =>
  new Fault(
    'store_locked',
    `another command was changing ${path} at the same time, so this one changed nothing. When the other one has ended, type this one again`,
  );

const notWritten = (path: string, cause: unknown): Fault =>
  new Fault(
    'store_failed',
    `${path} cannot be written (${whyUnwritable(cause)}), and is as it was: ${diskAdvice(cause)}`,
    { cause },
  );

const notDurable = (path: string, cause: unknown): Fault =>
  new Fault(
    'store_failed',
    `${path} has the new passphrase, but the disk did not confirm that (${whyUnwritable(cause)}). A power cut can bring the old file back: check the disk, and keep any old passphrase`,
    { cause },
  );

/**
 * Seals the key in `path`, which must not be a symbolic link, and removes the temporary files that a crash left beside
 * it. Rejects with `store_locked` if another process changes the file, or with `store_failed`, whose message says
 * whether the old or the new file is there.
 */
export const reseal = async (
  path: string,
  { old, seed, files = filesLike(path), ...sealing }: Resealing,
): Promise<void> => {
  const text = await keyFileText(seed, sealing);
  // This slow half of the check comes before the write, so that Ctrl-C during it leaves no file.
  if (!Buffer.from(seed).equals(await unsealText(path, text, sealing.passphrase))) {
    throw new Error('the sealed key differs from the key');
  }
  const holds = async (file: string, bytes: Uint8Array | string): Promise<boolean> =>
    Buffer.from(bytes).equals(await files.read(file, KEY_FILE_BYTES_MAX));
  let isWritten = false;
  const beforeNamed = async (temporary: string): Promise<void> => {
    isWritten = true;
    if (!(await holds(temporary, text))) throw new Error('the disk returned other bytes');
    for (const other of await leftOvers(path, files)) {
      // Its own process may have renamed or removed it since.
      if (basename(other) !== basename(temporary)) await files.remove(other).catch(() => undefined);
    }
    if (!(await holds(path, old))) throw overtaken(path);
  };
  await writeFileDurably(path, text, 0o600, { beforeNamed, files }).catch(
    async (cause: unknown) => {
      if (cause instanceof Fault) throw cause;
      if (isWritten && (cause as NodeJS.ErrnoException).code === 'ENOENT') throw overtaken(path);
      const isReplaced = await holds(path, text).catch(() => false);
      throw isReplaced ? notDurable(path, cause) : notWritten(path, cause);
    },
  );
};
