/**
 * Lists, copies, removes and compares the files of a learner's folder and its subfolders. It ignores `node_modules`,
 * `.git` and links that lead out of the folder.
 */
import {
  constants,
  copyFileSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  realpathSync,
  rmdirSync,
  statSync,
} from 'node:fs';
import { dirname, isAbsolute, join, relative } from 'node:path';
import { decodeText } from '#reference/host/text-encoding.ts';
import { removeFile } from '#start/busy-files.mjs';
import { hashOf, isReleasedStub } from './released-stubs.ts';

/** Folders that no command reads, copies or removes. */
const LEFT_ALONE = new Set(['node_modules', '.git']);

/** Whether a link leads to a file that is in the folder anyway. */
const staysWithin = (folder: string, path: string): boolean => {
  if (!existsSync(path) || !statSync(path).isFile()) return false;
  const inside = relative(realpathSync(folder), realpathSync(path));
  return !inside.startsWith('..') && !isAbsolute(inside) && !inside.includes('node_modules');
};

/** Lists the files, sorted, as paths from the folder with `/`. A link out of the folder is left out. */
export const filesIn = (folder: string, below = ''): string[] => {
  if (!existsSync(join(folder, below))) return [];
  return readdirSync(join(folder, below), { withFileTypes: true })
    .filter(({ name }) => !LEFT_ALONE.has(name))
    .flatMap((entry) => {
      const name = below === '' ? entry.name : `${below}/${entry.name}`;
      if (entry.isDirectory()) return filesIn(folder, name);
      const isFile = entry.isFile() || staysWithin(folder, join(folder, name));
      return isFile ? [name] : [];
    })
    .sort();
};

/** The folder and its subfolders, as paths. */
export const foldersIn = (folder: string): string[] => {
  if (!existsSync(folder)) return [];
  const below = readdirSync(folder, { withFileTypes: true }).filter(
    (entry) => entry.isDirectory() && !LEFT_ALONE.has(entry.name),
  );
  return [folder, ...below.flatMap(({ name }) => foldersIn(join(folder, name)))];
};

/** Removes every symbolic link on the path to a file, because it could lead out of the folder. */
const removeLinks = (folder: string, name: string): void => {
  if (name === '.') return;
  removeLinks(folder, dirname(name));
  const path = join(folder, name);
  if (lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink()) removeFile(path);
};

/** Copies these files. Fails if one is there already. */
export const copyFiles = (from: string, to: string, names: readonly string[]): void => {
  mkdirSync(to, { recursive: true });
  for (const name of names) {
    removeLinks(to, name);
    mkdirSync(dirname(join(to, name)), { recursive: true });
    copyFileSync(join(from, name), join(to, name), constants.COPYFILE_EXCL);
  }
};

/** Removes these files, and the subfolders that are empty then. */
export const removeFiles = (folder: string, names: readonly string[]): void => {
  for (const name of names) removeFile(join(folder, name));
  for (const name of names) {
    for (let below = dirname(name); below !== '.'; below = dirname(below)) {
      const path = join(folder, below);
      if (existsSync(path) && readdirSync(path).length === 0) rmdirSync(path);
    }
  }
};

/** Reads a file without the differences that editors introduce in the encoding and the line ends. */
const textAt = (path: string): string => decodeText(readFileSync(path)).replaceAll('\r\n', '\n');

/** Whether both folders hold the same text under that name. */
export const isSameFile = (left: string, right: string, name: string): boolean => {
  const paths = [join(left, name), join(right, name)] as const;
  return paths.every((path) => existsSync(path)) && textAt(paths[0]) === textAt(paths[1]);
};

/** Whether a file of a folder is the one in `stub`, or an earlier stub, whatever encoding and line ends it has. */
export const isStubIn = (folder: string, stub: string, name: string): boolean => {
  const path = join(folder, name);
  if (!statSync(path, { throwIfNoEntry: false })?.isFile()) return false;
  return isSameFile(folder, stub, name) || isReleasedStub(hashOf(textAt(path)));
};
