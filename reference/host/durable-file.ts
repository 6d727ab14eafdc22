/**
 * Writes a file atomically and durably: after a power cut, it is there completely or not at all.
 *
 * The bytes go to a temporary file beside the target, which is synced. Then one step of the file system gives it its
 * name. Then the folder is synced, because the name is stored there. Writing in place would risk a torn write, and a
 * rename without the syncs may reach the disk although the content does not.
 *
 * A failed sync is never retried: the system may have dropped what it could not write, and report success the second
 * time. The temporary file is given up, and the next try makes a new one.
 */
import { randomBytes } from 'node:crypto';
import { basename, dirname, join } from 'node:path';
import type { Files, NewFile } from '#contracts/files.ts';
import { systemFiles } from './files.ts';

/** What a durable write may do besides writing the bytes. */
export interface WriteFileOptions {
  /**
   * If false, the write rejects with the system's EEXIST if the name is taken, and leaves that file alone. The default
   * is true.
   */
  readonly replace?: boolean;
  /** Is called when all bytes are durable in this temporary file. If it rejects, the target stays as it was. */
  readonly beforeNamed?: (temporary: string) => Promise<void>;
  /** The default is the real file system. */
  readonly files?: Files;
}

/** Writes `content` under `path` with these permission bits; rejects with the system's error, or with that of the content. */
export const writeFileDurably = async (
  path: string,
  content: string | Uint8Array | AsyncIterable<Uint8Array>,
  mode: number,
  { replace = true, beforeNamed, files = systemFiles }: WriteFileOptions = {},
): Promise<void> => {
  const temporary = `${path}.${randomBytes(6).toString('hex')}.tmp`;
  const bytes = typeof content === 'string' ? Buffer.from(content) : content;
  const chunks = bytes instanceof Uint8Array ? [bytes] : bytes;
  try {
    await writeSynced(await files.create(temporary, mode), chunks);
    await beforeNamed?.(temporary);
    await (replace ? files.rename(temporary, path) : takeName(temporary, path, mode, files));
  } finally {
    await files.remove(temporary).catch(() => undefined); // It may have been renamed, or never created.
  }
  await files.syncFolder(dirname(path));
};

/**
 * Names a file, unless the name is taken. A link does that in one step. FAT, exFAT and many network drives have
 * no links: there an empty file takes the name, which only one process can do, and is then replaced. A crash
 * between the two leaves the empty file.
 */
const takeName = async (
  temporary: string,
  path: string,
  mode: number,
  files: Files,
): Promise<void> => {
  try {
    await files.link(temporary, path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') throw error;
    // Each system has its own code for "no links". If something else is wrong, these steps fail too.
    const taken = await files.create(path, mode);
    await taken.close();
    await files.rename(temporary, path).catch(async (cause: unknown) => {
      await files.remove(path).catch(() => undefined);
      throw cause;
    });
  }
};

/** The temporary files that a crash left beside `path`. Remove them only while no other process writes there. */
export const leftOvers = async (
  path: string,
  files: Files = systemFiles,
): Promise<readonly string[]> => {
  const begin = `${basename(path)}.`;
  const names = await files.list(dirname(path));
  return names
    .filter(
      (name) => name.startsWith(begin) && /^[0-9a-f]{12}\.tmp$/.test(name.slice(begin.length)),
    )
    .map((name) => join(dirname(path), name));
};

const writeSynced = async (
  file: NewFile,
  chunks: Iterable<Uint8Array> | AsyncIterable<Uint8Array>,
): Promise<void> => {
  let position = 0;
  try {
    for await (const bytes of chunks) {
      for (let written = 0; written < bytes.length;) {
        const taken = await file.write(bytes.subarray(written), position);
        if (taken === 0) throw new Error('the system wrote no bytes and reported no error');
        written += taken;
        position += taken;
      }
    }
    await file.sync();
  } finally {
    await file.close();
  }
};
