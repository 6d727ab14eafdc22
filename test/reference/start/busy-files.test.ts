/** Windows refuses to replace or open a file that another program uses. */
import fs from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { createStateFile } from '#labs/harness/context/state.ts';
import { openFolder } from '#labs/lab-10-snapshot/folder.ts';
import { diskAdvice, fileAdvice } from '#reference/host/disk-advice.ts';
import { writeFileDurably } from '#reference/host/durable-file.ts';
import { readRegular } from '#reference/host/regular-file.ts';
import { discardFolder, rename, renameSync } from '#start/busy-files.mjs';
import { systemAdvice } from '#start/system-errors.mjs';
import { cleanUp, temporary } from '#test/support/cleanups.ts';
import { playPlatform, replace, systemError } from '#test/support/other-system.ts';
import { linkFolder } from '#test/support/systems.ts';

afterAll(cleanUp);

/** The first calls of that function fail. Returns the number of calls so far. */
const refuse = (owner: object, name: string, code: string, times = 3) => {
  const real = Reflect.get(owner, name) as (...all: unknown[]) => unknown;
  let calls = 0;
  replace(owner, name, (path: string, ...rest: unknown[]) => {
    calls += 1;
    if (calls <= times) throw systemError(code, name, path);
    return real(path, ...rest);
  });
  return () => calls;
};

const oldFile = () => {
  const folder = temporary();
  const file = join(folder, 'control.json');
  fs.writeFileSync(file, 'old');
  return { folder, file };
};

describe.each(['EPERM', 'EACCES', 'EBUSY'])('after %s for a moment', (code) => {
  it('a node replaces its file, and a command reads it', async () => {
    const { file } = oldFile();
    playPlatform('win32');
    refuse(fs.promises, 'rename', code);
    await writeFileDurably(file, 'new', 0o600);
    refuse(fs.promises, 'open', code);
    expect(String(await readRegular(file, 10))).toBe('new');
  });

  it("a learner's progress is written, and not taken for damaged", () => {
    const notes: string[] = [];
    const state = createStateFile(temporary(), (line) => notes.push(line));
    playPlatform('win32');
    refuse(fs, 'renameSync', code);
    state.update('01', { passed: true });
    refuse(fs, 'readFileSync', code);
    expect([state.progress('01').passed, notes]).toEqual([true, []]);
  });

  it('the disk of lab 10 renames', () => {
    const { folder } = oldFile();
    playPlatform('win32');
    refuse(fs, 'renameSync', code);
    openFolder(folder, () => {}).rename('control.json', 'snapshot');
    expect(fs.readdirSync(folder)).toEqual(['snapshot']);
  });
});

it('leaves a file that stays busy as it was, and says who has it', async () => {
  const { folder, file } = oldFile();
  playPlatform('win32');
  refuse(fs.promises, 'rename', 'EPERM', Infinity);
  const error = await writeFileDurably(file, 'new', 0o600).catch((thrown: unknown) => thrown);
  for (const advice of [diskAdvice, fileAdvice, systemAdvice]) {
    expect(advice(error)).toMatch(/^another program has .* open/i);
  }
  expect(fs.readdirSync(folder)).toEqual(['control.json']);
  expect(fs.readFileSync(file, 'utf8')).toBe('old');
});

it.each([
  ['linux', 'EPERM'],
  ['darwin', 'EACCES'],
  ['win32', 'ENOENT'],
] as const)('does not try again on %s after %s', async (platform, code) => {
  playPlatform(platform);
  const counts = [refuse(fs.promises, 'rename', code), refuse(fs, 'renameSync', code)];
  await expect(rename('a', 'b')).rejects.toThrow(code);
  expect(() => renameSync('a', 'b')).toThrow(code);
  expect(counts.map((count) => count())).toEqual([1, 1]);
  expect(diskAdvice(systemError(code, 'rename', 'a'))).not.toContain('another program');
});

it('ends no command because its temporary folder is busy', () => {
  const { folder } = oldFile();
  playPlatform('win32');
  refuse(fs, 'rmSync', 'EBUSY', Infinity);
  discardFolder(folder);
  expect(fs.existsSync(folder)).toBe(true);
});

it('removes a folder that is busy for a moment, and follows no link', (context) => {
  const [{ folder }, other] = [oldFile(), oldFile()];
  fs.mkdirSync(join(folder, 'Tür'));
  linkFolder(other.folder, join(folder, 'Tür', 'link'), context);
  playPlatform('win32');
  refuse(fs, 'rmSync', 'EBUSY');
  discardFolder(folder);
  expect([fs.existsSync(folder), fs.existsSync(other.file)]).toEqual([false, true]);
});
