/** The folders of tests mirror those of the source, so that everybody finds the tests of what they have changed. */
import { posix } from 'node:path';
import { expect, it } from 'vitest';
import { CLONE_FILES } from '#test/support/clone-files.ts';

/** The tests of a teacher's own lab may lie anywhere else. */
const MIRRORED = /^test\/(?:reference|labs\/(?:harness|workbench)|solutions)\/.*\.test\.ts$/;

/** The tests whose folder, without `test/`, has no source. */
const misplacedAmong = (files) =>
  files
    .filter((file) => MIRRORED.test(file))
    .filter((test) => {
      const folder = `${posix.dirname(test).slice('test/'.length)}/`;
      return !CLONE_FILES.some((file) => file.startsWith(folder));
    });

it('has a folder of the source for each folder of tests', () => {
  const stray = 'test/reference/gossip/push.test.ts';
  expect(
    misplacedAmong([...CLONE_FILES, stray]),
    'Move the test to the folder of the code that it tests',
  ).toEqual([stray]);
});
