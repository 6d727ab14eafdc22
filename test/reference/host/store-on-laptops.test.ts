/** The store and its notes with the errors of Windows, the copies of NTFS, and the drive cache of macOS. */
import fs from 'node:fs';
import { basename, join } from 'node:path';
import { ClassicLevel } from 'classic-level';
import { afterAll, beforeEach, describe, expect, it } from 'vitest';
import type { Files } from '#contracts/files.ts';
import type { DurableStore } from '#contracts/host.ts';
import { openAcknowledged } from '#reference/host/acknowledged-file.ts';
import { systemFiles } from '#reference/host/files.ts';
import { openStore } from '#reference/host/level-store.ts';
import { otherFault } from '#reference/host/snapshot-file.ts';
import { createFiles } from '#reference/sim/files.ts';
import { cleanUp, temporary } from '#test/support/cleanups.ts';
import { playPlatform, replace, systemError } from '#test/support/other-system.ts';

let folder: string;
beforeEach(() => void (folder = temporary()));
afterAll(cleanUp);

const commit = (store: DurableStore) =>
  new Promise<Error | undefined>((done) => store.commit([{ key: 'a', value: '1' }], done));

/** One run of a node, which writes one note. */
const run = async (home: string, files: Files, note = 1) => {
  const notes = await openAcknowledged(home, files);
  expect(await new Promise((done) => notes.write(note, done))).toBeUndefined();
  await notes.close();
};

describe('LevelDB on Windows, in any language', () => {
  /** The first calls fail as in env_win.cc: a context, a sentence of the system, and a line break. */
  const fail = (method: string, context: string, sentence: string, times = Infinity) => {
    const real = Reflect.get(ClassicLevel.prototype, method) as (...all: unknown[]) => unknown;
    const code = context.startsWith('LockFile') ? 'LEVEL_LOCKED' : 'LEVEL_IO_ERROR';
    const error = Object.assign(new Error(`IO error: ${context}: ${sentence}\r\n`), { code });
    let calls = 0;
    playPlatform('win32');
    replace(ClassicLevel.prototype, method, function (this: unknown, ...all: unknown[]) {
      calls += 1;
      return calls <= times ? Promise.reject(error) : real.apply(this, all);
    });
  };

  it.each([
    ['EBUSY', 'store_locked', 'another process has the store'],
    ['EPERM', 'store_failed', 'this user may not write there'],
    ['EROFS', 'store_failed', 'nothing can be written there'],
    ['ENOSPC', 'store_failed', 'the disk is full'],
  ])('reports a lock that fails with %s as %s', async (cause, code, advice) => {
    fail('_open', 'LockFile store/LOCK', 'Fehler');
    const { open } = fs.promises;
    replace(fs.promises, 'open', (path: string, flags: string) =>
      path.endsWith('LOCK') ? Promise.reject(systemError(cause, 'open', path)) : open(path, flags),
    );
    await expect(openStore(folder)).rejects.toMatchObject({
      code,
      message: expect.stringContaining(advice),
    });
  });

  it('reports a lock as held, also if its owner has ended since', async () => {
    fail('_open', 'LockFile store/LOCK', 'Fehler');
    await expect(openStore(folder)).rejects.toMatchObject({ code: 'store_locked' });
  });

  it('reports a missing manifest as damage, in one line', async () => {
    fs.writeFileSync(join(folder, 'CURRENT'), 'MANIFEST-000009\n');
    fail('_open', 'store/MANIFEST-000009', 'Datei nicht gefunden.');
    await expect(openStore(folder)).rejects.toThrow('gefunden.): its files are damaged');
  });

  it('does not report a whole store as damaged', async () => {
    await (await openStore(folder)).close();
    fail('_open', 'store/000005.log', 'Zugriff verweigert');
    await expect(openStore(folder)).rejects.toThrow('check the disk and the permissions');
  });

  it('opens although CURRENT cannot be replaced for a moment', async () => {
    fail('_open', 'RenameFile store/000002.dbtmp store/CURRENT', 'Zugriff verweigert', 3);
    const store = await openStore(folder);
    expect([await commit(store), store.get('a')]).toEqual([undefined, '1']);
    await store.close();
  });

  it('recognises a full disk by its English sentence', async () => {
    fail('_open', 'store/000005.ldb', 'There is not enough space on the disk.');
    await expect(openStore(folder)).rejects.toThrow('the disk is full. Make room');
  });

  it('recognises a full disk by a trial write', async () => {
    const store = await openStore(folder);
    fail('_batch', 'store/000003.logAppend: cannot write', 'Kein Speicherplatz.');
    replace(fs, 'writeFileSync', (path: string) => {
      throw systemError('ENOSPC', 'write', path);
    });
    expect((await commit(store))?.message).toContain('the disk is full. Make room');
    await store.close();
  });
});

it.each([
  ['win32', 'C:\\my home\\snapshot', 'move'],
  ['darwin', '/my home/snapshot', 'mv'],
] as const)('advises a command of %s to move a snapshot aside', (platform, path, command) => {
  playPlatform(platform);
  expect(otherFault(path, 'ann').message).toContain(`${command} "${path}" "${path}.other"`);
});

describe('a home on NTFS, where a copy keeps the change time', () => {
  const [CHANGED, LATER] = ['1797852636123456700', '1797939036123456700'];
  const ntfs = (created = CHANGED, files = systemFiles): Files => ({
    ...files,
    // The real platform may be Windows, which cannot open a folder.
    syncFolder: async () => {},
    stamp: async (path) => ({ ...(await files.stamp(path)), changed: CHANGED, created }),
  });
  const isInPlace = async (home: string, files = ntfs()) =>
    (await openAcknowledged(home, files)).isInPlace;
  /** Overwrites files that exist in place, as CopyFile does. */
  const copy = (from: string, to = temporary()) => {
    for (const name of fs.readdirSync(from)) {
      fs.writeFileSync(join(to, name), fs.readFileSync(join(from, name)));
    }
    return to;
  };

  it.each([
    ['on Windows', 'win32', LATER],
    ['on Windows, with its creation time too', 'win32', CHANGED],
    ['and read from Linux', 'linux', LATER],
  ] as const)('is noticed if it was copied %s, also after a run', async (_, platform, created) => {
    playPlatform(platform);
    await run(folder, ntfs());
    const copied = copy(folder);
    expect(await isInPlace(copied, ntfs(created))).toBe(false);
    await run(copied, ntfs(created));
    expect(await isInPlace(copied, ntfs(created))).toBe(false);
    expect(await isInPlace(folder)).toBe(true);
  });

  it('is noticed if an old copy was written back over it', async () => {
    playPlatform('win32');
    await run(folder, ntfs());
    const old = copy(folder);
    await run(folder, ntfs(), 2);
    expect(await isInPlace(folder)).toBe(true);
    expect(await isInPlace(copy(old, folder))).toBe(false);
  });

  it('is no copy after a rename', async () => {
    playPlatform('win32');
    await run(folder, ntfs());
    const renamed = join(temporary(), 'home');
    await systemFiles.rename(folder, renamed);
    expect(await isInPlace(renamed)).toBe(true);
  });

  it('is no copy on Unix if a mount has only changed its inodes', async () => {
    playPlatform('linux');
    await run(folder, ntfs());
    expect(await isInPlace(copy(folder))).toBe(true);
  });

  it('keeps a note and is no copy, wherever the power fails in a later run', async () => {
    playPlatform('win32');
    const disk = createFiles();
    await run('/home', disk, 1);
    const begin = disk.operations.length;
    await run('/home', disk, 2);
    const found = new Set<unknown>();
    for (let count = begin; count <= disk.operations.length; count++) {
      for (const image of disk.imagesAfter(count)) {
        const notes = await openAcknowledged('/home', createFiles({ image }));
        expect(notes.isInPlace).toBe(true);
        found.add(notes.found);
      }
    }
    expect(found).toEqual(new Set([1, 2]));
  });
});

describe('on macOS, where only a sync by Node.js flushes the cache of the drive', () => {
  it('a commit is flushed after its write, and before its answer', async () => {
    const store = await openStore(folder);
    const flushed: unknown[] = [];
    playPlatform('darwin');
    replace(systemFiles, 'syncFolder', async (path: string) => {
      await new Promise(setImmediate);
      flushed.push([path, store.get('a')]);
    });
    await commit(store);
    expect(flushed).toEqual([[folder, '1']]);
    await store.close();
  });

  it('a note is flushed before its answer', async () => {
    await run(folder, systemFiles);
    const { open } = fs.promises;
    const flushed: string[] = [];
    playPlatform('darwin');
    replace(fs.promises, 'open', async (path: string, flags: number) =>
      Object.assign(await open(path, flags), { datasync: () => flushed.push(basename(path)) }),
    );
    await run(folder, systemFiles, 2);
    expect(flushed).toEqual(['acknowledged.json']);
  });
});
