/** Creates the output folder of `npm run grade handout` atomically: it appears complete, or not at all. */
import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, realpathSync, rmdirSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative } from 'node:path';
import { Fault } from '#contracts/faults.ts';
import { discardFolder, renameSync } from '#start/busy-files.mjs';

const isWithin = (folder: string, path: string): boolean => {
  const way = relative(folder, path);
  return way === '' || (!/^\.\.(?:[/\\]|$)/.test(way) && !isAbsolute(way));
};

/** The path itself if it exists, or else its nearest ancestor that does, with symbolic links resolved. */
export const above = (path: string): string =>
  existsSync(path) ? realpathSync(path) : above(dirname(path));

/** Throws Fault `usage` if the folder is not empty, or if it is inside the clone, where git would see it. */
const refuse = (folder: string, typed: string, root: string): void => {
  if (isWithin(realpathSync(root), above(folder))) {
    throw new Fault(
      'usage',
      `OUT: ${typed} is in this clone. Choose a folder next to it, such as ../handout`,
    );
  }
  if (!existsSync(folder)) return;
  if (!statSync(folder).isDirectory()) throw new Fault('usage', `OUT: ${typed} is a file`);
  const [first] = readdirSync(folder);
  if (first !== undefined) {
    throw new Fault(
      'usage',
      `OUT: ${typed} is not empty, because it has ${first}. Name a new folder, or the git repository of an earlier handout`,
    );
  }
};

/**
 * Fills a temporary folder next to `named` or above it, and renames it to `named` when it is complete.
 *
 * @param typed the path as the user typed it
 * @param root the root of the clone
 */
export const makeFolder = async (
  named: string,
  typed: string,
  root: string,
  fill: (draft: string) => Promise<unknown>,
): Promise<void> => {
  refuse(named, typed, root);
  const folder = existsSync(named) ? realpathSync(named) : named;
  const draft = join(above(dirname(folder)), `.${basename(folder)}-${randomUUID()}`);
  mkdirSync(draft);
  // Ctrl-C ends the process without running `finally`.
  const discard = (): void => discardFolder(draft);
  process.once('exit', discard);
  try {
    await fill(draft);
    mkdirSync(dirname(folder), { recursive: true });
    // An empty folder would be in the way on Windows. The call fails if somebody has put a file there meanwhile.
    if (existsSync(folder)) rmdirSync(folder);
    renameSync(draft, folder);
  } finally {
    process.off('exit', discard);
    discard();
  }
};
