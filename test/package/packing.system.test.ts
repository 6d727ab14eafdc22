/** When npm builds the programs of the package, and which files it packs. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { cleanUp, ROOT, temporary } from '#test/support/command.ts';
import { npm, pack } from '#test/support/installed.ts';

/** A clone without packages, in which nothing can be built: npm fails if it tries. */
let clone: string;
beforeAll(() => {
  clone = join(temporary(), 'a clone');
  for (const name of ['.gitignore', '.package', 'reference/start']) {
    cpSync(join(ROOT, name), join(clone, name), { recursive: true });
  }
  const manifest = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as {
    readonly [name: string]: unknown;
    readonly scripts: object;
  };
  const none = Object.fromEntries(
    Object.keys(manifest)
      .filter((name) => /dependencies/i.test(name))
      .map((name) => [name, {}]),
  );
  const scripts = { ...manifest.scripts, test: 'node --version' };
  writeFileSync(join(clone, 'package.json'), JSON.stringify({ ...manifest, ...none, scripts }));
  const packages = { '': { name: manifest['name'], version: manifest['version'] } };
  const lock = { ...packages[''], lockfileVersion: 3, requires: true, packages };
  writeFileSync(join(clone, 'package-lock.json'), JSON.stringify(lock));
});
afterAll(cleanUp);

describe('npm builds no programs in a clone', () => {
  it.each([
    ['reference/start', ['ci', '--omit=dev']],
    ['.', ['install-test']],
  ])('after, in %s, npm %j', async (folder, words) => {
    expect(await npm(join(clone, folder), ...words, '--offline')).toMatchObject({ code: 0 });
  });

  it('after npm ci --prefix, typed elsewhere', async () => {
    const words = ['ci', '--offline', '--prefix', clone];
    expect(await npm(temporary(), ...words)).toMatchObject({ code: 0 });
  });
});

it('npm builds them before it packs the kit', async () => {
  const { code, err } = await npm(clone, 'pack', '--dry-run');
  expect({ code, err }).toEqual({ code: 1, err: expect.stringMatching(/tsx/) });
});

it('npm packs no lab of a learner, and nothing that git ignores except the programs', async () => {
  const ignored = readFileSync(join(ROOT, '.gitignore'), 'utf8').split('\n').filter(Boolean);
  const names = ignored
    .filter((line) => !line.startsWith('#'))
    .map((line) => line.replace(/\/$/, '/file.ts').replaceAll('*', 'my'))
    .flatMap((name) =>
      // With a slash before its end, a pattern counts from the root.
      /^\/|\/.*\//.test(name) ? [name.replace(/^\//, '')] : [name, `labs/alice/${name}`],
    );
  const kept = 'labs/alice/notes.ts';
  const mine = 'labs/mine/lab-01-content-address/content.ts';
  for (const name of [...names, kept, mine]) {
    mkdirSync(dirname(join(clone, name)), { recursive: true });
    writeFileSync(join(clone, name), '');
  }
  execFileSync('git', ['init', '--quiet'], { cwd: clone });
  const untracked = ['ls-files', '--others', '--ignored', '--exclude-standard'];
  const known = execFileSync('git', untracked, { cwd: clone, encoding: 'utf8' }).split('\n');
  expect(known).toEqual(expect.arrayContaining(names));

  const { names: files } = await pack(clone, '--dry-run', '--ignore-scripts');
  expect(files).toContain(kept);
  expect([...known, ...files]).not.toContain(mine);
  expect(files.filter((name) => known.includes(name))).toEqual(['dist/file.ts']);
});
