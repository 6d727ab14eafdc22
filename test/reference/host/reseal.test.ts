/** A key gets a new passphrase while the power goes, the disk fails, or another process does the same. */
import { chownSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import type { Fault } from '#contracts/faults.ts';
import type { Files } from '#contracts/files.ts';
import { writeFileDurably } from '#reference/host/durable-file.ts';
import { createKeyFile, keyFileText, readKeyFile, unsealText } from '#reference/host/key-file.ts';
import { reseal } from '#reference/host/reseal.ts';
import { createFiles, type DiskImage, type SimulatedFiles } from '#reference/sim/files.ts';
import { cleanUp, temporary } from '#test/support/cleanups.ts';

afterAll(cleanUp);

const PATH = '/home/key.json';
const SEED = Uint8Array.from({ length: 32 }, (_, index) => index * 7);
const CHEAP = { seed: SEED, cost: 2 };

const diskWith = async (text: string): Promise<SimulatedFiles> => {
  const files = createFiles();
  await writeFileDurably(PATH, text, 0o600, { files });
  return createFiles({ image: files.image() });
};

const textIn = ({ names, contents }: DiskImage, path = PATH): string =>
  Buffer.from(contents.get(names.get(path)!) ?? []).toString();

const opens = (image: DiskImage, passphrase: string): Promise<boolean> =>
  unsealText(PATH, textIn(image), passphrase).then(
    (seed) => Buffer.from(seed).equals(SEED),
    () => false,
  );

const change = (files: Files, old: string, passphrase = 'new'): Promise<Fault | undefined> =>
  reseal(PATH, { ...CHEAP, old: Buffer.from(old), passphrase, files }).then(
    () => undefined,
    (error: Fault) => error,
  );

describe.each([
  ['plain', await keyFileText(SEED)],
  ['sealed', await keyFileText(SEED, { passphrase: 'old', cost: 2 })],
])('a %s key', (_kind, old) => {
  it('is the old or the new file after a crash at each step, and the next try works', async () => {
    const disk = await diskWith(old);
    expect(await change(disk, old)).toBeUndefined();
    expect(disk.operations[0]).toMatchObject({ operation: 'create', mode: 0o600 });
    const end = disk.operations.length;
    for (let count = 0; count <= end; count++) {
      for (const image of disk.imagesAfter(count)) {
        const isOld = count < end && textIn(image) === old;
        expect(isOld || (await opens(image, 'new')), `after step ${count}`).toBe(true);
        for (const path of image.names.keys()) {
          if (path === PATH) continue;
          expect(textIn(image, path)).not.toContain(Buffer.from(SEED).toString('hex'));
        }
        const again = createFiles({ image });
        expect(await change(again, textIn(image), 'third')).toBeUndefined();
        expect(await opens(again.image(), 'third')).toBe(true);
        expect(await again.list('/home')).toEqual(['key.json']);
      }
    }
  });

  it('is the file that the message names, whichever call fails', async () => {
    const good = await diskWith(old);
    await change(good, old);
    for (const [number, call] of good.calls.entries()) {
      const disk = await diskWith(old);
      disk.failAt(number, 'EIO');
      const fault = await change(disk, old);
      expect(fault?.code, `call ${number}`).toBe(call === 'remove' ? undefined : 'store_failed');
      if (fault?.message.includes('is as it was'))
        expect(textIn(disk.image()), `call ${number}`).toBe(old);
      else expect(await opens(disk.image(), 'new'), `call ${number}`).toBe(true);
      expect(await disk.list('/home')).toEqual(['key.json']);
    }
  });

  it('stays if the disk spoils the new file without an error', async () => {
    const disk = await diskWith(old);
    const create: Files['create'] = async (path, mode) => {
      const file = await disk.create(path, mode);
      return { ...file, write: (bytes, position) => file.write(bytes.toReversed(), position) };
    };
    expect(await change({ ...disk, create }, old)).toMatchObject({ code: 'store_failed' });
    expect(textIn(disk.image())).toBe(old);
  });

  it.each(['create', 'list', 'read', 'rename'] as const)(
    'keeps the passphrase of a rival that runs before "%s", and the loser is told',
    async (call) => {
      const disk = await diskWith(old);
      const late = async (...words: readonly unknown[]): Promise<unknown> => {
        if (textIn(disk.image()) === old) await change(disk, old, 'rival');
        return Reflect.apply(disk[call], disk, words);
      };
      expect(await change({ ...disk, [call]: late }, old)).toMatchObject({ code: 'store_locked' });
      expect(await opens(disk.image(), 'rival')).toBe(true);
    },
  );
});

it('lets at most one of several changes at once succeed on a real disk', async () => {
  const folder = temporary();
  const path = join(folder, 'key.json');
  await createKeyFile(path, { ...CHEAP, passphrase: 'old' });
  const old = readFileSync(path);
  const tried = ['a', 'b', 'c', 'd'];
  const results = await Promise.allSettled(
    tried.map((passphrase) => reseal(path, { ...CHEAP, old, passphrase })),
  );
  const [passphrase = 'old', ...others] = tried.filter(
    (_, index) => results[index]!.status === 'fulfilled',
  );
  expect(others).toEqual([]);
  expect(await readKeyFile(path, { passphrase })).toEqual(SEED);
  expect(readdirSync(folder)).toEqual(['key.json']);
});

it.runIf(process.getuid?.() === 0)('leaves the key to its owner if root changes it', async () => {
  const path = join(temporary(), 'key.json');
  await createKeyFile(path, CHEAP);
  chownSync(path, 1234, 2345);
  await reseal(path, { ...CHEAP, old: readFileSync(path), passphrase: 'new' });
  expect(statSync(path)).toMatchObject({ uid: 1234, gid: 2345, mode: 0o100600 });
});
