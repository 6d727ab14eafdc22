/** What the kit says where the computer lacks something: packages, a new Node.js, room, or a right. */
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { systemAdvice } from '#start/system-errors.mjs';
import { fallbackFolder } from '#start/built.mjs';
import { cleanUp, launch, ROOT, temporary, type Ran } from '#test/support/command.ts';

afterAll(cleanUp);

/** A kit as git leaves it, with these packages. */
const kitWith = (packages: readonly string[]): string => {
  const kit = temporary();
  for (const name of [
    'package.json',
    'package-lock.json',
    'reference/start',
    'reference/host/try-writing.ts',
  ]) {
    cpSync(join(ROOT, name), join(kit, name), { recursive: true });
  }
  for (const name of packages) {
    mkdirSync(join(kit, 'node_modules', name), { recursive: true });
    writeFileSync(join(kit, 'node_modules', name, 'package.json'), '{}');
  }
  if (packages.length > 0) mkdirSync(join(kit, 'node_modules/.bin'));
  return kit;
};

const start = (kit: string, ...words: readonly string[]): Promise<Ran> =>
  launch(process.execPath, [join(kit, 'reference/start/start.mjs'), ...words]).ended;

const { dependencies, devDependencies } = JSON.parse(
  readFileSync(join(ROOT, 'package.json'), 'utf8'),
) as { readonly [kind: string]: object };
const ofNode = Object.keys(dependencies!);

describe('packages', () => {
  it('that are not installed are named with what to type', async () => {
    expect(await start(kitWith([]), 'labs/cli.ts')).toEqual({
      code: 4,
      out: '',
      err: 'Packages of the kit are not installed.\nType: npm ci\n',
    });
    const half = kitWith(
      [...ofNode, ...Object.keys(devDependencies!)].filter((name) => name !== 'zod'),
    );
    expect(await start(half)).toEqual({
      code: 4,
      out: '',
      err: 'These packages are not installed:\nzod\nType: npm ci\n',
    });
  });

  it('for the development of the kit are not needed by a node', async () => {
    const kit = kitWith(ofNode);
    expect((await start(kit, 'labs/cli.ts')).err).toContain('npm ci');
    // It comes as far as to the packages, which are empty here.
    expect((await start(kit, 'reference/main.ts')).err).not.toContain('not installed.');
  });

  it('that npm was still installing when it was killed are noticed', async () => {
    const kit = kitWith([...ofNode, ...Object.keys(devDependencies!)]);
    expect((await start(kit)).code).toBe(0);
    rmSync(join(kit, 'node_modules/.bin'), { recursive: true });
    expect(await start(kit)).toEqual({
      code: 4,
      out: '',
      err: 'npm did not finish installing the packages.\nType: npm ci\n',
    });
  });

  it('of an earlier version of the kit are noticed', async () => {
    const kit = kitWith([...ofNode, ...Object.keys(devDependencies!)]);
    const installed = { packages: { 'node_modules/zod': { version: '1.0.0' } } };
    const file = join(kit, 'node_modules/.package-lock.json');
    writeFileSync(file, JSON.stringify(installed));
    expect((await start(kit)).err).toBe('');
    writeFileSync(join(kit, 'package-lock.json'), readFileSync(join(ROOT, 'package-lock.json')));
    expect(await start(kit)).toEqual({
      code: 0,
      out: '',
      err: 'The packages are older than the kit.\nType: npm ci\n',
    });
  });
});

it('says before the tests start that the kit cannot be written', async () => {
  const kit = kitWith([...ofNode, ...Object.keys(devDependencies!)]);
  // A file in the way refuses everybody, also the superuser.
  writeFileSync(join(kit, 'node_modules/.vite-temp'), '');
  const { code, err } = await start(kit, 'vitest');
  expect({ code, err }).toEqual({ code: 4, err: expect.stringMatching(/\.vite-temp/) });
});

it('starts a file that is named with its whole path, as a service does', async () => {
  const words = [join(ROOT, 'reference/start/start.mjs'), join(ROOT, 'reference/main.ts'), 'node'];
  const { code, out } = await launch(process.execPath, words, { cwd: temporary() }).ended;
  expect(code).toBe(0);
  expect(out).toContain('npm run node');
});

it.each([
  ['25.99.0', 4, expect.stringMatching(/25\.99\.0 is too old[^]*needs Node\.js 26/)],
  ['26.0.0', 0, ''],
  ['100.0.0', 0, ''],
])('on Node.js %s, the launcher ends with %i', async (version, code, err) => {
  const pretend = `data:text/javascript,Object.defineProperty(process.versions,'node',{value:'${version}'})`;
  const words = ['--import', pretend, 'reference/start/start.mjs'];
  expect(await launch(process.execPath, words).ended).toEqual({ code, out: '', err });
});

it.each([
  ['ENOSPC: no space left on device, write', /no room on the disk.*make room.*\(ENOSPC\)$/],
  ['EDQUOT: disk quota exceeded, write', /no room on the disk/],
  ["EROFS: read-only file system, open '/kit/a'", /cannot be written: copy the kit.*\(EROFS\)$/],
  ["ENOENT: no such file or directory, mkdir '/kit/a'", /cannot be written: copy the kit/],
  ['The service was stopped: spawn /kit/esbuild EACCES', /no program can be started.*another disk/],
  ['EMFILE: too many open files, open', /too many files are open/],
  ['spawn ENOMEM', /not enough memory/],
  ["Cannot find package 'zod' imported from /kit/a.ts", /the package zod is not installed.*npm ci/],
  ["Cannot find module '@noble/hashes/sha2.js'", /the package @noble\/hashes is not/],
])('explains %s', (message, words) => {
  expect(systemAdvice(new Error(message))).toMatch(words);
});

it.each([
  "Cannot find module '/kit/a.ts'",
  "Could not resolve './a.ts'",
  "ENOENT: no such file, open 'a'",
  'listen EACCES: permission denied 127.0.0.1:80',
  'kill EPERM',
  'x is not a function',
])('leaves a defect a defect: %s', (message) =>
  expect(systemAdvice(new Error(message))).toBeUndefined(),
);

describe('a fallback folder for scripts', () => {
  const root = mkdtempSync(join(temporary(), 'kit-'));

  it('is the same for the same kit, and finds its packages', () => {
    const folder = fallbackFolder(root)!;
    expect(fallbackFolder(root)).toBe(folder);
    writeFileSync(join(root, 'node_modules'), 'packages');
    expect(readFileSync(join(folder, 'node_modules'), 'utf8')).toBe('packages');
    rmSync(folder, { recursive: true });
  });

  it.skipIf(process.platform === 'win32')('is none where somebody else has put something', () => {
    const folder = fallbackFolder(root)!;
    rmSync(folder, { recursive: true });
    symlinkSync(root, folder);
    expect(fallbackFolder(root)).toBeUndefined();
    rmSync(folder);
    mkdirSync(folder, { mode: 0o755 });
    expect(fallbackFolder(root)).toBeUndefined();
    rmSync(folder, { recursive: true });
  });
});
