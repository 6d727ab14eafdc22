/** The notes of a home: what was promised is there after every crash, and a copy is told from a home that was moved. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import type { Files } from '#contracts/files.ts';
import type { Json } from '#contracts/identifiers.ts';
import { openAcknowledged } from '#reference/host/acknowledged-file.ts';
import { createFiles } from '#reference/sim/files.ts';
import { cleanUp, temporary } from '#test/support/command.ts';

afterAll(cleanUp);

/** Opens the notes, writes these one after the other, and closes them. */
const write = async (directory: string, notes: readonly Json[], files?: Files): Promise<void> => {
  const home = await openAcknowledged(directory, files);
  for (const note of notes) {
    await new Promise<void>((resolve, reject) => {
      home.write(note, (error) => (error ? reject(error) : resolve()));
    });
  }
  await home.close();
};

const found = async (directory: string, files?: Files) => {
  const home = await openAcknowledged(directory, files);
  await home.close();
  return { note: home.found, isInPlace: home.isInPlace };
};

describe('a crash while something is noted', () => {
  it('leaves what was promised or what was being noted, in a home that stands where it stood', async () => {
    const files = createFiles();
    const home = await openAcknowledged('/home', files);
    const promised = [0];
    for (let note = 1; note <= 4; note++) {
      await new Promise((resolve) => home.write(note, resolve));
      promised.push(files.operations.length);
    }
    const broken: string[] = [];
    let images = 0;
    for (let count = 0; count <= files.operations.length; count++) {
      const old = promised.findLastIndex((operations) => operations <= count);
      for (const image of files.imagesAfter(count)) {
        images += 1;
        const survivors = createFiles({ image });
        const { note = 0, isInPlace } = await found('/home', survivors);
        if (!isInPlace || (note !== old && note !== old + 1)) {
          broken.push(
            `${String(note)}, in place: ${isInPlace}, after ${count} with ${old} promised`,
          );
        }
        // Life goes on from there.
        await write('/home', [99], survivors);
        const then = await found('/home', createFiles({ image: survivors.image() }));
        if (then.note !== 99 || !then.isInPlace) broken.push(`then ${JSON.stringify(then)}`);
      }
    }
    expect(broken).toEqual([]);
    expect(images).toBeGreaterThan(2 * files.operations.length);
  });

  it('at any call that fails is told, and nothing later is promised', async () => {
    const whole = createFiles();
    await write('/home', [1, 2], whole);
    for (const [call, name] of whole.calls.entries()) {
      if (['read', 'close', 'remove'].includes(name)) continue;
      const files = createFiles();
      files.failAt(call, 'EIO');
      await expect(write('/home', [1, 2], files), `${name} (${call})`).rejects.toThrow(/EIO/);
    }
  });
});

/** Ways in which a home comes to another place, or to the same one again. */
const WAYS: readonly (readonly [string, boolean, (home: string, other: string) => void])[] = [
  ['renamed', true, (home, other) => renameSync(home, other)],
  ['copied with cp -a', false, (home, other) => execFileSync('cp', ['-a', home, other])],
  ['copied with cp -r', false, (home, other) => execFileSync('cp', ['-r', home, other])],
  [
    'put back with tar',
    false,
    (home, other) => {
      mkdirSync(other);
      execFileSync('sh', ['-c', 'tar -C "$0" -cf - . | tar -C "$1" -xf -', home, other]);
    },
  ],
  [
    'put back in place with cp -a',
    false,
    (home, other) => {
      execFileSync('cp', ['-a', home, `${other}.backup`]);
      renameSync(home, other);
      execFileSync('cp', ['-a', `${other}.backup/.`, other]);
    },
  ],
  [
    'put back in place as rsync does, which leaves equal files alone',
    false,
    (home, other) => {
      renameSync(home, other);
      const note = join(other, 'acknowledged.json');
      execFileSync('cp', ['-a', note, `${note}.new`]);
      renameSync(`${note}.new`, note);
    },
  ],
  [
    'copied without empty files',
    false,
    (home, other) => {
      renameSync(home, other);
      rmSync(join(other, 'home-mark'));
    },
  ],
  [
    'whose note is spoilt',
    false,
    (home, other) => {
      renameSync(home, other);
      writeFileSync(join(other, 'acknowledged.json'), 'x'.repeat(50_000));
    },
  ],
];

describe.skipIf(process.platform === 'win32')('a home that was', () => {
  it.each(WAYS)('%s stands in its place: %s', async (_, isInPlace, bring) => {
    const root = temporary();
    const [home, other] = [join(root, 'home'), join(root, 'other')];
    mkdirSync(home);
    await write(home, ['one', 'two']);
    bring(home, other);
    expect((await found(other)).isInPlace).toBe(isInPlace);
    // What is noted there does not settle the question; the owner, or a peer, does.
    await write(other, ['three']);
    expect(await found(other)).toEqual({ note: 'three', isInPlace });
    const settled = await openAcknowledged(other);
    settled.settle();
    await new Promise((resolve) => settled.write('four', resolve));
    await settled.close();
    expect(await found(other)).toEqual({ note: 'four', isInPlace: true });
  });

  it('never noted anything stands in its place, and nothing is written by looking', async () => {
    const home = temporary();
    expect(await found(home)).toEqual({ note: undefined, isInPlace: true });
    expect(execFileSync('ls', ['-A', home], { encoding: 'utf8' })).toBe('');
  });
});
