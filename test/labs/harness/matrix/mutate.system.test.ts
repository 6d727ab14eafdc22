/** `npm run matrix mutate` as a process, on a tiny program of the warm-up. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { wordsToRun } from '#start/built.mjs';
import { textOf } from '#test/support/text.ts';

const mutate = (folder: string) => {
  const words = ['mutate', 'lab', '00', 'seeds', '1', 'of', folder];
  const program = wordsToRun('labs/harness/matrix/main.ts');
  return spawnSync(process.execPath, [...program, ...words], { encoding: 'utf8' });
};

it('lists the survivors, also after a change that loops for ever', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'mutate-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const loop = 'let left = 1;\nwhile (left) {\nleft--;\n}';
  const solution = textOf('solutions/lab-00-rumor/rumor.ts');
  writeFileSync(path.join(folder, 'rumor.ts'), solution.replace('(host) => {', `$&\n${loop}`));

  const { status, stdout } = mutate(folder);
  expect(stdout.match(/rumor\.ts:.*/g)).toEqual([
    'rumor.ts:25  compare: heard.version <= rumor.version -> heard.version < rumor.version',
  ]);
  expect(stdout).toContain('1 survivor of 12 changes in 1 program');
  expect(status).toBe(0);
});

it('changes nothing in a program that does not pass', () => {
  const { status, stdout } = mutate('labs/lab-00-rumor/stub');
  expect(stdout).toMatch(/WRONG.*\n.*00\.1 fail/);
  expect(stdout).toContain('of 0 changes');
  expect(status).toBe(1);
});
