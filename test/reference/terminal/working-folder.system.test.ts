/** Paths count from the folder in which a command was typed, although npm starts every command in the project's root. */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { typedPath } from '#reference/terminal/path.ts';
import { cleanUp, launch, temporary, within, type Ran } from '#test/support/command.ts';
import { copyKit } from '#test/labs/small-lab/kit.ts';

/** Where a person may be: in the root of a kit, in a folder of it, and elsewhere. */
let kit: string;
let below: string;
let elsewhere: string;
beforeAll(() => {
  kit = copyKit();
  below = join(kit, 'labs', 'my notes');
  elsewhere = temporary();
  mkdirSync(below);
});
afterAll(cleanUp);

/** Windows starts npm with its shell only. */
const NPM = process.platform === 'win32' ? ['cmd', '/d', '/c', 'npm'] : ['npm'];

/** `npm run ...`, typed in a folder. */
const type = (folder: string, ...words: readonly string[]): Promise<Ran> => {
  const [program = '', ...before] = NPM;
  const typed = [...before, '--prefix', kit, 'run', '-s', ...words];
  return within(words.join(' '), launch(program, typed, { cwd: folder }).ended);
};

describe('a path that is typed', () => {
  it('counts from that folder, and what is printed can be typed there', async () => {
    const { out } = await type(below, 'node', 'init', 'data', './alice', 'network', 'corner');
    expect(existsSync(join(below, 'alice/key.json'))).toBe(true);
    const [, printed = ''] = /start data "(.+)"$/m.exec(out) ?? [];
    expect((await type(below, 'node', 'balances', 'data', printed)).code).toBe(0);
    expect(await type(below, 'node', 'export', 'books', 'data', 'alice')).toMatchObject({
      out: '0 records to books\n',
      err: '',
    });
    expect(existsSync(join(below, 'books'))).toBe(true);
  });

  it('is printed so that it leads there from that folder', async () => {
    const place = 'mine/lab-01-content-address/content.ts  canonical';
    expect((await type(kit, 'lab', '01', 'hint')).out).toContain(` labs/${place}\n`);
    expect((await type(below, 'lab', '01', 'hint')).out).toContain(` ../${place}\n`);
    expect((await type(elsewhere, 'lab', '01', 'hint')).out).toContain(` ${kit}/labs/${place}\n`);
  });

  it('counts from the working folder of a program that npm did not start', async () => {
    const script = join(kit, 'reference/start/start.mjs');
    const inherited = { INIT_CWD: below, npm_lifecycle_script: 'vitest run' };
    const words = [script, 'reference/main.ts', 'node', 'init', 'data', 'carl'];
    await launch(process.execPath, words, { cwd: kit, env: inherited }).ended;
    expect(existsSync(join(kit, 'carl/key.json'))).toBe(true);
  });
});

describe('a path as other systems have it', () => {
  it('begins with "~" for the home directory, also where no shell reads that', () => {
    expect(typedPath('~/alice')).toBe(`${homedir()}/alice`);
    expect(typedPath('~')).toBe(homedir());
    expect(typedPath('~alice')).toBe('~alice');
  });

  it.each([
    [String.raw`.\alice`, 'type ./alice'],
    [String.raw`C:\data`, 'use a path such as'],
    ['C:data', 'use a path such as'],
  ])('%s is for Windows', (typed, hint) => {
    expect(typedPath(typed, 'win32')).toBe(typed);
    expect(() => typedPath(typed, 'linux')).toThrow(hint);
  });

  it('may have a backslash in a name that is there', () => {
    const file = join(temporary(), String.raw`a\b`);
    if (process.platform !== 'win32') writeFileSync(file, '');
    expect(typedPath(file)).toBe(file);
  });
});
