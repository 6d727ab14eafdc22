/** Disks that can do less: without hard links, without file modes, with inodes that are invented at each mount. */
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import type { Files } from '#contracts/files.ts';
import { openAcknowledged } from '#reference/host/acknowledged-file.ts';
import { writeFileDurably } from '#reference/host/durable-file.ts';
import { systemFiles } from '#reference/host/files.ts';
import { createFiles, type SimulatedFiles } from '#reference/sim/files.ts';
import { cleanUp, temporary } from '#test/support/command.ts';

afterAll(cleanUp);

/** The same files, but they refuse hard links as FAT does. `code` is the error code, which depends on the system. */
const withoutLinks = (files: Files, code: string): Files => ({
  ...files,
  link: () => Promise.reject(Object.assign(new Error(`${code}: no links here`), { code })),
});

const writeNew = (path: string, text: string, files: Files): Promise<void> =>
  writeFileDurably(path, text, 0o600, { replace: false, files });

describe('a new file on a disk without hard links', () => {
  it.each(['EPERM', 'ENOTSUP', 'EOPNOTSUPP', 'ENOSYS', 'EMLINK', 'EISDIR'])(
    'is written once and never replaced: %s',
    async (code) => {
      const directory = temporary();
      const path = join(directory, 'key.json');
      const files = withoutLinks(systemFiles, code);
      await writeNew(path, 'first', files);
      await expect(writeNew(path, 'second', files)).rejects.toMatchObject({ code: 'EEXIST' });
      expect(readFileSync(path, 'utf8')).toBe('first');
      expect(readdirSync(directory)).toEqual(['key.json']);
    },
  );

  it('belongs to one of those who write it at one time', async () => {
    const directory = temporary();
    const path = join(directory, 'key.json');
    const files = withoutLinks(systemFiles, 'EPERM');
    const texts = Array.from({ length: 20 }, (_, index) => `writer ${index}`);
    const ends = await Promise.allSettled(texts.map((text) => writeNew(path, text, files)));
    const winners = texts.filter((_, index) => ends[index]!.status === 'fulfilled');
    expect(winners).toEqual([readFileSync(path, 'utf8')]);
    expect(readdirSync(directory)).toEqual(['key.json']);
  });

  it('is missing, empty or whole after a crash, and whole once that was promised', async () => {
    const disk = createFiles();
    await writeNew('/home/key.json', 'whole', withoutLinks(disk, 'EPERM'));
    const textOn = async (files: SimulatedFiles): Promise<string | undefined> =>
      files.read('/home/key.json', 100).then(
        (bytes) => Buffer.from(bytes).toString(),
        () => undefined,
      );
    const end = disk.operations.length;
    const seen = new Set<string | undefined>();
    for (let count = 0; count <= end; count++) {
      for (const image of disk.imagesAfter(count)) {
        const text = await textOn(createFiles({ image }));
        seen.add(text);
        if (count === end) expect(text).toBe('whole');
      }
    }
    expect(seen).toEqual(new Set([undefined, '', 'whole']));
  });

  it('leaves no empty file where its last step fails', async () => {
    const disk = createFiles();
    const files = withoutLinks(disk, 'EPERM');
    const full = { ...files, rename: () => Promise.reject(new Error('EIO')) };
    await expect(writeNew('/home/key.json', 'whole', full)).rejects.toThrow('EIO');
    expect(await disk.list('/home')).toEqual([]);
  });
});

describe('a home on a disk that invents inodes at each mount', () => {
  /**
   * Files with this change time. After a mount, the mark has its old inode number and the note can have another one.
   */
  const mounted = (noteInode: string, changed: string): Files => ({
    ...systemFiles,
    stamp: async (path) => ({ inode: path.endsWith('home-mark') ? '3' : noteInode, changed }),
  });
  const note = async (directory: string, files: Files): Promise<void> => {
    const home = await openAcknowledged(directory, files);
    for (const text of ['one', 'two']) {
      await new Promise<void>((resolve, reject) => {
        home.write(text, (error) => (error ? reject(error) : resolve()));
      });
    }
    await home.close();
  };
  const isInPlace = async (directory: string, files: Files): Promise<boolean> => {
    const home = await openAcknowledged(directory, files);
    await home.close();
    return home.isInPlace;
  };

  it.each([
    ['FAT', '1797852636000000000', true],
    ['exFAT', '1797852636120000000', true],
    ['a disk that keeps its inodes', '1797852636123456789', false],
  ])('is no copy where the note has another number: %s', async (_, changed, expected) => {
    const directory = join(temporary(), 'home');
    mkdirSync(directory);
    await note(directory, mounted('4', changed));
    expect(await isInPlace(directory, mounted('4', changed))).toBe(true);
    expect(await isInPlace(directory, mounted('9', changed))).toBe(expected);
  });
});
