/** Which files count as changed, and which tests are near them. */
import { execFileSync } from 'node:child_process';
import { realpathSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, it } from 'vitest';
import { temporary } from '#test/support/cleanups.ts';
import { changedFiles, distanceOf } from '#test/support/vitest/changes.ts';

it('a change is what the upstream branch lacks, or else the last commit', () => {
  const root = temporary();
  const identity = [
    '-c',
    'user.name=t',
    '-c',
    'user.email=t@example.org',
    '-c',
    'commit.gpgSign=false',
  ];
  const git = (...words: string[]) =>
    execFileSync('git', [...identity, ...words], { cwd: root, stdio: 'pipe' });
  const commit = (file: string) => {
    writeFileSync(join(root, file), '');
    git('add', '.');
    git('commit', '--no-verify', '-m', file);
  };
  const changed = (since?: string) => [...changedFiles(root, since)].map((file) => basename(file));

  expect(changed()).toEqual([]);
  git('init');
  for (const file of ['a', 'b']) commit(file);
  git('branch', 'base');
  for (const file of ['c', 'd é']) commit(file);
  expect(changed()).toEqual(['d é']);
  expect(changed('base~')).toEqual(['b', 'c', 'd é']);

  git('branch', '--set-upstream-to=base');
  writeFileSync(join(root, 'a'), 'edited');
  writeFileSync(join(root, 'new'), '');
  expect(changed()).toEqual(['a', 'c', 'd é', 'new']);
  expect(() => changed('nonsense')).toThrow('SINCE');
});

it('a changed test is nearer than one that imports a changed file', () => {
  const root = realpathSync(temporary());
  const files = {
    'package.json': '{ "imports": { "#kit/*": "./*" } }',
    'changed.ts': '',
    'other.ts': "import './changed.ts';",
    'edited.test.ts': '',
    'static.test.ts': "import {\n  a,\n} from '#kit/changed.ts';",
    'dynamic.test.ts': "await import('./changed.ts');",
    'far.test.ts': "import './missing.ts';\nimport './other.ts';",
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(root, name), text);
  const changed = new Set(['changed.ts', 'edited.test.ts'].map((name) => join(root, name)));
  const tests = Object.keys(files).filter((name) => name.endsWith('.test.ts'));
  expect(tests.map((name) => distanceOf(join(root, name), changed))).toEqual([0, 1, 1, 2]);
});
