/** The other way to install the kit: from a git address, for which npm compiles it. */
import { afterAll, expect, it } from 'vitest';
import { cleanUp } from '#test/support/command.ts';
import { install, packedKit, repository, textsIn } from '#test/support/installed.ts';

afterAll(cleanUp);

it('a git address gives the same files as a tarball', async () => {
  const packed = await install((await packedKit()).file);
  const fromGit = await install(repository());
  expect(textsIn(fromGit.kit)).toEqual(textsIn(packed.kit));
});
