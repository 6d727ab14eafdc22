/** `.ci/run` with real npm and vitest, in a project that has a few small tests in place of the kit's. */
import { execFileSync } from 'node:child_process';
import { appendFileSync, chmodSync, cpSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { write } from '#test/labs/harness/class/clone.ts';
import { launch, ROOT, temporary } from '#test/support/command.ts';

const project = temporary();
for (const name of ['.ci', 'test/support', 'vitest.config.ts']) {
  cpSync(join(ROOT, name), join(project, name), { recursive: true });
}
symlinkSync(join(ROOT, 'node_modules'), join(project, 'node_modules'));
const scripts = {
  test: 'vitest run --project quick small',
  check: 'test "$RED" != check',
  'test:system': 'vitest run --project system',
};
write(project, 'package.json', JSON.stringify({ type: 'module', scripts }));
write(
  project,
  'test/small.test.ts',
  `import { expect, it } from 'vitest';
   it.each(['test', 'other'])('%s', (name) => expect(process.env.RED).not.toBe(name));`,
);

const ci = (words: string, RED = '', PATH = process.env.PATH) =>
  launch('bash', ['.ci/run', ...words.split(' ')], { cwd: project, env: { RED, PATH } }).ended;

it('runs the named parts in its own order, and lists the times', async () => {
  const { code, out } = await ci('check test');
  expect(out).toMatch(/slowest files\n +\d+ s {2}test\/small\.test\.ts \(test\)\n/);
  expect(out).toMatch(/in all\n +\d+ s {2}test\n +\d+ s {2}check\n2 passed, 0 failed\n$/);
  expect(code).toBe(0);
});

it.each([
  ['test', 1],
  ['check', 2],
])('ends after a red "%s", and names what did not run', async (part, passed) => {
  const { code, out } = await ci('system 2/4 check test', part);
  expect(out).toContain(`failed with exit code 1: ${part}`);
  expect(out).toMatch(new RegExp(`not run {2}system\\n${passed} passed, 1 failed\\n$`));
  expect(code).toBe(1);
});

it('counts the variants as skipped, and runs them with the word "full"', async () => {
  write(
    project,
    'test/rows.system.test.ts',
    `import { expect } from 'vitest';
     import { itSampled } from './support/variants.ts';
     itSampled(['sample', 'variant'])('%s', (name) => expect(process.env.RED).not.toBe(name));`,
  );
  // This project needs no packages and no tools.
  write(project, 'reference/start/start.mjs', '');
  for (const tool of ['apt-get', 'sudo']) {
    write(project, `bin/${tool}`, '#!/bin/sh\n');
    chmodSync(join(project, 'bin', tool), 0o755);
  }
  const PATH = `${join(project, 'bin')}:${process.env.PATH}`;
  expect((await ci('system', 'variant', PATH)).out).toMatch(
    /\n1 system tests were skipped.*\n1 passed, 0 failed\n$/,
  );
  expect((await ci('full system', 'variant', PATH)).out).toMatch(/system\n1 passed, 1 failed\n$/);
});

it.each(['sytem', 'test 1/4', 'system 5/4', 'system 0/4', 'system 1/4 system 2/4'])(
  'refuses "%s" before anything runs',
  async (words) => {
    expect(await ci(words)).toEqual({ code: 64, out: '', err: expect.stringContaining('usage:') });
  },
);

it("fails if git tracks a learner's file, and runs no test of a learner", async () => {
  write(project, 'labs/mine/lab-01/small.test.ts', 'throw new Error();');
  execFileSync('git', ['init', '--quiet'], { cwd: project });
  expect((await ci('test check')).code).toBe(0);
  execFileSync('git', ['add', 'labs'], { cwd: project });
  const { out } = await ci('test check');
  expect(out).toMatch(/git rm -r --cached labs\/mine\n[^]*\n2 passed, 1 failed\n$/);
});

it('starts a test first if it imports a changed file', async () => {
  write(project, 'test/helper.ts', '');
  write(
    project,
    'test/near.test.ts',
    "import './helper.ts';\nimport { it } from 'vitest';\nit('is near', () => {});",
  );
  const git = (...words: string[]) =>
    execFileSync('git', ['-c', 'user.name=t', '-c', 'user.email=t@example.org', ...words], {
      cwd: project,
    });
  git('add', '.');
  git('commit', '--message', 'all');
  const firstOf = async (changed: string) => {
    appendFileSync(join(project, changed), '\n');
    const words = [
      'run',
      '--project',
      'quick',
      '--maxWorkers',
      '1',
      '--reporter',
      'verbose',
      'small',
      'near',
    ];
    const { out } = await launch('node_modules/.bin/vitest', words, { cwd: project }).ended;
    git('checkout', '--quiet', changed);
    return /\w+(?=\.test\.ts)/.exec(out)?.[0];
  };
  expect([await firstOf('test/helper.ts'), await firstOf('test/small.test.ts')]).toEqual([
    'near',
    'small',
  ]);
});

it.each([
  ['', 0],
  ['check', 1],
])('runs scripts side by side, and fails if one fails: "%s"', async (RED, code) => {
  const words = ['test/support/side-by-side.mjs', 'check', 'test'];
  const ran = await launch(process.execPath, words, { cwd: project, env: { RED } }).ended;
  expect(ran).toMatchObject({ code, out: expect.stringContaining('2 passed') });
  expect(ran.err.includes('"npm run check" has failed')).toBe(code === 1);
});
