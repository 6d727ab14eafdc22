/** Tests choose their releases by the table `FILES`. A file that the table lacks would never be tested. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { FILES, RELEASED, VERSIONS } from '#test/support/released.ts';

const OF_EVERY_RELEASE = [
  'program.tar.br',
  'solutions.tar.br',
  'stubs.tar.br',
  'layout.json',
  'lists.json',
  'balances.txt',
];

it('every folder is a listed release', () => {
  const entries = readdirSync(RELEASED, { withFileTypes: true });
  const folders = entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
  expect(folders.sort()).toEqual([...VERSIONS].sort());
});

it.each(VERSIONS)('the folder of %s has exactly the listed files', (version) => {
  const listed = [...OF_EVERY_RELEASE, ...FILES[version]];
  // The Finder of macOS leaves a file .DS_Store.
  const names = readdirSync(join(RELEASED, version)).filter((name) => !name.startsWith('.'));
  expect(names.sort()).toEqual(listed.sort());
});
