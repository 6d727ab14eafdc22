/** A new folder for what a command makes: it is there whole, or not at all. */
import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, realpathSync, rmdirSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative } from 'node:path';
import { Fault } from '#contracts/faults.ts';
import { discardFolder, renameSync } from '#start/busy-files.mjs';

const isWithin = (folder: string, path: string): boolean => {
  const way = relative(folder, path);
  return way === '' || (!/^\.\.(?:[/\\]|$)/.test(way) && !isAbsolute(way));
};

/** The nearest folder above a path that exists, without links. */
export const above = (path: string): string =>
  existsSync(path) ? realpathSync(path) : above(dirname(path));

/**
 * Throws Fault `usage` for a folder in which somebody has something, and for one in the clone, where git would see it.
 */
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
 * Fills a folder next to it or above it, and gives that one the name when it is done.
 *
 * @param typed how the person called it
 * @param root of the clone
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
  // Ctrl-C ends the process without `finally`.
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
