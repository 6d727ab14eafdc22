/** Homes in a folder that git watches: `git add .` takes no key. */
import { execFileSync } from 'node:child_process';
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { cleanUp, inProcess, ROOT, temporary } from '#test/support/command.ts';

afterAll(cleanUp);

it('takes nothing of a home, also of one that an earlier version made', async () => {
  const folder = temporary();
  const git = (...words: readonly string[]): string =>
    execFileSync('git', words, { cwd: folder, encoding: 'utf8' });
  const node = async (...words: readonly string[]): Promise<void> => {
    expect(await inProcess(...words)).toMatchObject({ code: 0 });
  };
  git('init', '--quiet');
  const [made, old, restored] = ['made', 'old', 'restored'].map((name) => join(folder, name));
  await node('init', 'network', 'corner', 'data', made!);
  await node('init', 'network', 'corner', 'data', old!);
  rmSync(join(old!, '.gitignore'));
  expect(git('add', '--dry-run', '.')).toContain('old/key.json');
  await node('status', 'data', old!);
  const backup = join(folder, 'made.backup');
  const copied = await inProcess('backup', backup, 'data', made!);
  expect(copied).toMatchObject({ code: 0, out: expect.stringContaining('"git add" would take') });
  await node('restore', backup, 'data', restored!);
  expect(git('add', '--dry-run', '.')).toBe("add 'made.backup'\n");
  // The kit's own rule is about backups, which may lie anywhere.
  cpSync(join(ROOT, '.gitignore'), join(folder, '.gitignore'));
  expect(git('add', '--dry-run', '.')).toBe("add '.gitignore'\n");
  const again = await inProcess('backup', backup, 'data', made!);
  expect(again).toMatchObject({ code: 0, out: expect.not.stringContaining('"git add"') });
});
