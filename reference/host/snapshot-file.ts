/**
 * Saves and loads a node's snapshot, in two generations: the files `snapshot` and `snapshot.previous`.
 *
 *   1  write a temporary file, sync it
 *   2  the current one becomes the previous one, if it can be read
 *   3  the temporary one becomes the current one
 *   4  sync the folder
 *
 * Between any two of these steps, and whichever of 2 and 3 the disk has written at a power cut, one of the two names
 * holds a whole generation, the old or the new. Step 2 reads before it renames: a damaged file must never push out the
 * last good one. A hard link in place of the first rename would keep the current name at every moment. But it leaves
 * two names on one file, so that one bad sector destroys both generations, and file systems without links would need
 * another way besides.
 *
 * One process saves at a time, because it has taken the store's lock. If two do so nevertheless, each step still leaves
 * whole generations behind, and the last rename wins.
 */
import { Fault, messageOf } from '#contracts/faults.ts';
import type { Files } from '#contracts/files.ts';
import { accepted, refused } from '#contracts/outcome.ts';
import {
  SNAPSHOT_BYTES_MAX,
  type CoordinationState,
  type Snapshot,
  type SnapshotStore,
} from '#contracts/snapshot.ts';
import { quoted } from '#reference/terminal/quoted.ts';
import { diskAdvice } from './disk-advice.ts';
import { leftOvers, writeFileDurably } from './durable-file.ts';
import { systemFiles } from './files.ts';

/** Where snapshots are stored, and in which format. */
export interface SnapshotFileOptions {
  /** The path of the current generation. The previous one is beside it. */
  readonly path: string;
  readonly snapshot: Snapshot;
  /** The default is the real file system. */
  readonly files?: Files;
}

/** Stores snapshots in two files: the current generation and the previous one. */
export const createSnapshotFile = (options: SnapshotFileOptions): SnapshotStore => {
  const { path, snapshot, files = systemFiles } = options;
  const paths = { current: path, previous: `${path}.previous` };

  const read: SnapshotStore['read'] = async (generation) => {
    const from = paths[generation];
    let bytes: Uint8Array;
    try {
      bytes = await files.read(from, SNAPSHOT_BYTES_MAX);
    } catch (error) {
      if (codeOf(error) === 'ENOENT') return refused('none', `there is no ${from}`);
      return refused('damaged', `${from} cannot be read: ${messageOf(error)}`);
    }
    const decoded = snapshot.decode(bytes);
    if (decoded.ok) return decoded;
    const way = decoded.status === 'newer_version' ? `. ${newerAdvice(from)}` : '';
    return refused(decoded.status, `${from}: ${decoded.reason}${way}`);
  };

  const keepPrevious = async (owner: CoordinationState['owner']): Promise<void> => {
    const current = await read('current');
    if (!current.ok) {
      if (current.status === 'newer_version') throw new Fault('snapshot_newer', current.reason);
      return; // The current file is missing or damaged, so the previous generation stays the fallback.
    }
    if (current.value.owner !== owner) throw otherFault(path, current.value.owner);
    await files.rename(paths.current, paths.previous).catch((error: unknown) => {
      if (codeOf(error) !== 'ENOENT') throw error; // Another saver was faster.
    });
  };

  return {
    read,
    async load() {
      const current = await read('current');
      if (current.ok) return accepted({ state: current.value, generation: 'current' });
      if (current.status === 'newer_version') return current;
      const previous = await read('previous');
      if (previous.ok) {
        const { value: state } = previous;
        return accepted({ state, generation: 'previous', fallback: current.reason });
      }
      if (previous.status === 'newer_version') return previous;
      if (current.status === 'none' && previous.status === 'none') return current;
      return refused('damaged', `${current.reason}; ${previous.reason}`);
    },
    async save(state) {
      const bytes = snapshot.encode(state);
      try {
        const beforeNamed = () => keepPrevious(state.owner);
        await writeFileDurably(path, bytes, 0o600, { files, beforeNamed });
      } catch (cause) {
        throw cause instanceof Fault ? cause : savingFault(path, cause);
      }
    },
    async sweep() {
      const halves = await leftOvers(path, files);
      for (const half of halves) await files.remove(half);
      return halves.length;
    },
  };
};

const codeOf = (error: unknown): unknown =>
  error instanceof Error && 'code' in error ? error.code : undefined;

const savingFault = (path: string, cause: unknown): Fault => {
  const advice = SAVING_ADVICE[String(codeOf(cause))] ?? diskAdvice(cause);
  const message = `the snapshot ${path} cannot be written (${messageOf(cause)}): ${advice}`;
  return new Fault('store_failed', message, { cause });
};

const MAKE_ROOM = 'make room on the disk; the previous snapshot is unchanged';

const SAVING_ADVICE: { readonly [code: string]: string } = {
  ENOSPC: MAKE_ROOM,
  EDQUOT: MAKE_ROOM,
  EFBIG: 'raise the limit of file sizes; the previous snapshot is unchanged',
  EROFS: 'nothing can be written there: mount the disk for writing',
  EISDIR: 'a folder is in the way: move it',
  ENOTEMPTY: 'a folder is in the way: move it',
};

/** The command that gives a file this further extension. */
const moveAside = (path: string, extension: string): string =>
  `${process.platform === 'win32' ? 'move' : 'mv'} ${quoted(path)} ${quoted(`${path}.${extension}`)}`;

const newerAdvice = (path: string): string =>
  `Start the program that wrote it, or go on without this snapshot: ${moveAside(path, 'newer')}`;

/** The Fault for a snapshot of another key, whose topics and tips (its last own records) are not ours. */
export const otherFault = (path: string, owner: string): Fault =>
  new Fault(
    'snapshot_other',
    `${path} belongs to ${owner}: is this the right data directory? To go on without it: ${moveAside(path, 'other')}`,
  );
