/**
 * The files of a clone and of the package, found without git and npm. A learner's files are left out.
 * Paths begin at the root.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '#start/built.mjs';
import { textOf } from '#test/support/text.ts';

/** A pattern of `.gitignore` or of `files` in package.json. It matches a file, or a folder with all that is in it. */
const patternOf = (glob: string): RegExp => {
  const parts = glob
    .split('**/')
    .map((part) => part.replaceAll('.', '\\.').replaceAll('*', '[^/]*'));
  return new RegExp(`^${parts.join('(?:.*/)?')}(?:/|$)`);
};

/** What macOS, editors and merges leave behind. npm never packs it. */
const LITTER = ['.DS_Store', '._*', '.*.swp', '*.orig'];

const IGNORED = [
  ...LITTER,
  'labs/mine',
  ...textOf('.gitignore').match(/^[^#\n].*?(?=\/?$)/gm)!,
].map((line) => patternOf(line.includes('/') ? line.replace(/^\//, '') : `**/${line}`));

/** Other folders at the top belong to the owner of the clone: submissions, marks, data directories. */
const OF_KIT =
  /^(?:\.(?:bench|ci|devcontainer|docs|github|package|vscode)|labs|modules|reference|solutions|test)\//;

const filesIn = (folder: string): string[] =>
  readdirSync(join(ROOT, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = folder + entry.name;
    if (IGNORED.some((pattern) => pattern.test(path))) return [];
    if (!entry.isDirectory()) return [path];
    return OF_KIT.test(`${path}/`) ? filesIn(`${path}/`) : [];
  });

export const CLONE_FILES = filesIn('');

const ALWAYS_PACKED = ['LICENSE', 'README.md', 'package.json'];
const rules = [...ALWAYS_PACKED, ...JSON.parse(textOf('package.json')).files].map((glob) => ({
  isPacked: !glob.startsWith('!'),
  pattern: patternOf(glob.replace(/^!/, '')),
}));

/**
 * The files of the package, without `dist/`, which is built for packing. A test in `test/package/` compares this list
 * with the real package.
 */
export const PACKAGE_FILES = CLONE_FILES.filter(
  (file) => rules.findLast(({ pattern }) => pattern.test(file))?.isPacked,
);
