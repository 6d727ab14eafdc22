/**
 * The node's store: LevelDB in a folder, through classic-level.
 *
 * LevelDB appends every batch to a log with a checksum, and syncs it before it answers. So after a crash, a batch is
 * there completely or not at all. Sorted tables are written from the log later.
 *
 * lmdb reads and bulk-writes faster, but LevelDB was chosen for three reasons. It locks its folder through the
 * operating system and so refuses a second process, while with lmdb two nodes could sign with one key. Its files are
 * smaller. And single durable commits, which a node does most, cost the same in both. The price is that iteration is
 * asynchronous, so the node reads its data back with a `load` at the start, and not with queries.
 *
 * The Faults are `store_locked`, and `store_failed` for a failure of the disk, a folder, a file or the binary. Each has
 * a sentence for a person. After a failed write, nothing more is written (group-commit.ts).
 */
import { mkdir } from 'node:fs/promises';
import type { ClassicLevel } from 'classic-level';
import { Fault } from '#contracts/faults.ts';
import type { DurableStore, Write } from '#contracts/host.ts';
import { retryWhileBusy } from '#start/busy-files.mjs';
import { otherPlatformAdvice } from '#start/system-errors.mjs';
import { REINSTALL } from '#start/typed-in-clone.mjs';
import { systemFiles } from './files.ts';
import { createGroupCommit } from './group-commit.ts';
import { causeOfFailedWrite, isRenameRefused, openingFault, readingFault } from './store-faults.ts';
import { repairFolder } from './store-folder.ts';

/** The platforms for which classic-level brings a binary. */
const PREBUILT =
  /^(?:(?:android|linux)-arm|(?:android|darwin|linux)-arm64|(?:darwin|linux|win32)-x64|win32-ia32)$/;

/** Loads LevelDB, which is native code. Rejects with a Fault that says what to do. */
export const loadLevel = async (): Promise<typeof ClassicLevel> => {
  try {
    return (await import('classic-level')).ClassicLevel;
  } catch (cause) {
    const platform = `${process.platform}-${process.arch}`;
    const problem = PREBUILT.test(platform)
      ? `The binary of LevelDB is missing or damaged, so no node can open its store. To repair it, ${REINSTALL}.`
      : `LevelDB has no binary for ${platform}, so no node can open its store. ${otherPlatformAdvice(process.platform)}`;
    throw new Fault('store_failed', problem, { cause });
  }
};

/** Opens the store in this folder, which is made if it is missing. Rejects with a Fault. */
export const openStore = async (directory: string): Promise<DurableStore> => {
  const Level = await loadLevel();
  try {
    await mkdir(directory, { recursive: true, mode: 0o700 });
    const damage = await repairFolder(directory);
    if (damage) throw Object.assign(new Error(damage), { code: 'LEVEL_CORRUPTION' });
    const level = new Level(directory);
    await retryWhileBusy(() => level.open(), isRenameRefused);
    return fillContract(level);
  } catch (cause) {
    throw await openingFault(directory, cause);
  }
};

/** Stands in for a store that does not exist, so that a command that only reads makes none. */
export const noStore: DurableStore = {
  get: () => undefined,
  async *load() {},
  commit: (_writes, done) =>
    queueMicrotask(() => done(new Fault('store_failed', 'the store was opened only for reading'))),
  close: () => Promise.resolve(),
};

/**
 * Only `sync` has an effect. The library copies these options into each write, and V8 is slow to add a field to such a
 * copy. With all fields of a write here, the call takes a fifth of the time.
 */
const BATCH_OPTIONS = {
  sync: true,
  type: '',
  key: '',
  value: '',
  keyEncoding: 'utf8',
  valueEncoding: 'utf8',
};

const writeDurably = async (level: ClassicLevel, writes: readonly Write[]): Promise<void> => {
  try {
    await level.batch(
      writes.map(({ key, value }) =>
        value === undefined ? { type: 'del', key } : { type: 'put', key, value },
      ),
      BATCH_OPTIONS,
    );
  } catch (error) {
    throw causeOfFailedWrite(level.location, error);
  }
  // On macOS, the fsync of LevelDB ends in the drive's cache. A sync by Node.js (F_FULLFSYNC) flushes all of that cache.
  if (process.platform === 'darwin') await systemFiles.syncFolder(level.location);
};

const fillContract = (level: ClassicLevel): DurableStore => {
  const group = createGroupCommit((writes) => writeDurably(level, writes));
  let closed: Promise<void> | undefined;

  return {
    get(key) {
      try {
        return level.getSync(key);
      } catch (cause) {
        throw readingFault(cause);
      }
    },
    async *load(prefix, from = prefix) {
      try {
        for await (const entry of level.iterator({ gte: from })) {
          if (!entry[0].startsWith(prefix)) return;
          yield entry;
        }
      } catch (cause) {
        throw readingFault(cause);
      }
    },
    commit: group.commit,
    close: () => (closed ??= group.close().then(() => level.close())),
  };
};
