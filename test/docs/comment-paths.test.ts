/** A comment that sends its reader to a file names one that exists. */
import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import { expect, it } from 'vitest';
import { allLabs } from '#labs/catalog.ts';
import { ROOT } from '#start/bundle.mjs';
import { CLONE_FILES } from '#test/support/clone-files.ts';
import { textOf } from '#test/support/text.ts';

const COMMENT = /^\s*(?:\/\*|\*|\/\/).*$/gm;
/**
 * Matches a path such as `waiting.ts` or `peers/session.ts`. It skips imports, patterns, and paths in a learner's
 * folder.
 */
const PATH = /(?<![\w./#*-])(?!labs\/mine\/)(?:[\w-]+\/)*[a-z][a-z\d-]*\.(?:tsx?|mjs)\b/g;

/** Labs and their harness also speak of the files that a learner writes. */
const OF_LEARNERS = new Set([...allLabs().flatMap(({ files }) => files), 'questions.ts']);

const foldersAround = (path: string): readonly string[] =>
  path === '.' ? [] : [posix.dirname(path), ...foldersAround(posix.dirname(path))];

/** The paths in the comments of a file that lead nowhere, neither from its folder nor from one above. */
const lostIn = (file: string, text: string): readonly string[] =>
  (text.match(COMMENT) ?? [])
    .flatMap((comment) => comment.match(PATH) ?? [])
    .filter((path) => !(file.startsWith('labs/') && OF_LEARNERS.has(path)))
    .filter((path) => !foldersAround(file).some((folder) => existsSync(join(ROOT, folder, path))));

it('notices a file that is not there, or is somewhere else', () => {
  const header = '/** See `stack.ts`, layers/layers.ts, `session.ts` and peers/nobody.ts. */';
  expect(lostIn('reference/node/node.ts', header)).toEqual(['session.ts', 'peers/nobody.ts']);
});

it.each(['reference', 'labs'])('finds every path in the comments of %s/', (top) => {
  const files = CLONE_FILES.filter(
    (file) => file.startsWith(`${top}/`) && /\.(?:tsx?|mjs)$/.test(file),
  );
  expect(files.length).toBeGreaterThan(100);
  const lost = files.flatMap((file) =>
    lostIn(file, textOf(file)).map((path) => `${file}: ${path}`),
  );
  expect(lost).toEqual([]);
});
