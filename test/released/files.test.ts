/** Tests choose their releases by the table `FILES`. A file that the table lacks would never be tested. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { FILES, RELEASE, RELEASED, VERSIONS } from '#test/support/released.ts';

const OF_EVERY_VERSION = [
  'balances.txt',
  'homes.json.gz',
  'outputs.tar.br',
  'solutions.tar.br',
  'stubs.tar.br',
];

/** Programs, and what they rely on. Only the newest release has them. */
const OF_THE_RELEASE = [
  'program.tar.br',
  'answers.json.gz',
  'exports.json.gz',
  'library-programs.tgz',
  'teacher-labs.tgz',
];

it('every folder is a listed release', () => {
  const entries = readdirSync(RELEASED, { withFileTypes: true });
  const folders = entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
  expect(folders.sort()).toEqual([...VERSIONS].sort());
});

it.each(VERSIONS)('the folder of %s has exactly the listed files', (version) => {
  const listed = [
    ...OF_EVERY_VERSION,
    ...FILES[version],
    ...(version === RELEASE ? OF_THE_RELEASE : []),
  ];
  // The Finder of macOS leaves a file .DS_Store.
  const names = readdirSync(join(RELEASED, version)).filter((name) => !name.startsWith('.'));
  expect(names.sort()).toEqual(listed.sort());
});
