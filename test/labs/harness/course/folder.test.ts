/** The files of a new course folder. */
import { expect, it } from 'vitest';
import { filesOf } from '#labs/harness/course/folder.ts';

it.each([
  ['^1.2.3', undefined],
  ['file:murmuration-kit-1.2.3.tgz', undefined],
  ['file:/home/ann/kit', undefined],
  ['git+https://example.org/kit.git#semver:^1', 'allow-git=root'],
  ['git+file:///home/ann/kit', 'allow-git=root'],
  ['github:ann/kit', 'allow-git=root'],
  ['https://example.org/kit.tgz', 'allow-remote=root'],
])('permits npm only what the address %s needs', (address, setting) => {
  expect(filesOf(address)['.npmrc']?.match(/^[^#\n].*/gm)).toEqual(setting && [setting]);
});
