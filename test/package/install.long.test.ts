/** The other ways to install the kit: with further installers, and from a git address, for which npm compiles it. */
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { cleanUp, temporary } from '#test/support/command.ts';
import {
  doneIn,
  install,
  KIT,
  packedKit,
  repository,
  textsIn,
  typeIn,
} from '#test/support/installed.ts';
import { describeInstaller, withInstaller } from '#test/support/installers.ts';

afterAll(cleanUp);

const NPM_12 = 'npm@12.2.3';

describeInstaller('npm', NPM_12);
describeInstaller('pnpm', 'pnpm@10.34.10');
describeInstaller('yarn', 'yarn@1.22.22');
describeInstaller('yarn', '@yarnpkg/cli-dist@4.19.0');
describeInstaller('bun', 'bun@1.5.0');

it('a git address gives the same files as a tarball', async () => {
  const packed = await install((await packedKit()).file);
  const fromGit = await install(repository());
  expect(textsIn(fromGit.kit)).toEqual(textsIn(packed.kit));
});

it('npm 12 makes and installs a course folder from a git address', async () => {
  const folder = temporary();
  // npx keeps what it installs in the cache.
  const env = { ...(await withInstaller(NPM_12)), npm_config_cache: join(folder, 'cache') };
  expect(await doneIn(folder, ['npm', '--version'], env)).toMatch(/^12\./);
  const npx = ['npx', '--yes', '--allow-git=root', `--package=${repository()}`];
  await doneIn(folder, [...npx, KIT, 'new', 'my-course'], env);
  const course = join(folder, 'my-course');
  await doneIn(course, ['npm', 'install'], env);
  expect(await typeIn(course, ['npm', 'run', 'lab', '01'], env)).toMatchObject({ code: 3 });
});
