/** A finding leads to its function, also in a folder that was made from a released stub with other private names. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { whereIs } from '#labs/harness/grading/where.ts';
import { checkpoint } from '#labs/lab-07-gossip-sync/checkpoint.ts';
import { places } from '#labs/lab-07-gossip-sync/places.ts';
import { unpack } from '#test/released/archive.ts';
import { temporary } from '#test/support/cleanups.ts';
import { RELEASED } from '#test/support/released.ts';
import { textOf } from '#test/support/text.ts';

const STUB = 'labs/lab-07-gossip-sync/stub/gossip.ts';
const parts = { gossip: 'gossip.ts' };
const subject = { base: '/', folders: [], trusted: false, parts, given: {}, edits: [] };
const renamed = [...Object.values(places), ...checkpoint.checks.map(({ place }) => place)].filter(
  ({ symbol }) => ['addReady', 'sendDigest'].includes(symbol),
);

const releasedStub = (version: string) => {
  const home = temporary();
  unpack(join(RELEASED, version, 'stubs.tar.br'), home);
  return readFileSync(join(home, STUB), 'utf8');
};

it.each([
  ['this kit', ['addReady', 'sendDigest'], () => `const tell = () => [];\n${textOf(STUB)}`],
  ['5a07bab', ['settle', 'tell'], releasedStub],
  ['ca7307d', ['settle', 'tell'], releasedStub],
])('finds in the stub of %s the names %j', (version, names, stubOf) => {
  const text = stubOf(version);
  const found = renamed.map((place) => whereIs(subject, new Map([['gossip.ts', text]]), place));
  expect(new Set(found.map(({ symbol }) => symbol))).toEqual(new Set(names));
  for (const { line, symbol } of found) {
    expect(text.split('\n')[line - 1]).toContain(`const ${symbol} = `);
  }
});
