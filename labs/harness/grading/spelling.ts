/**
 * Finds files by their exact spelling. Some file systems are case-insensitive, and return `Clock.ts` for `clock.ts`.
 * These functions give the same result on every file system.
 */
import path from 'node:path';
import type { HostFiles } from './host.ts';

/** Compares names after Unicode normalisation, because macOS may store an accented letter as two code points. */
const isSame = (left: string, right: string): boolean => left.normalize() === right.normalize();
const isAlike = (left: string, right: string): boolean =>
  isSame(left.toLowerCase(), right.toLowerCase());

/** Finds a file below a folder in any letter case, and returns its path as the file system spells it. */
export const findSpelled = (
  files: HostFiles,
  folder: string,
  inside: string,
): string | undefined => {
  let found = folder;
  for (const part of inside.split(/[/\\]/)) {
    const names = files.list(found);
    const name =
      names.find((each) => isSame(each, part)) ?? names.find((each) => isAlike(each, part));
    if (name === undefined) return undefined;
    found = path.join(found, name);
  }
  return files.isFile(found) ? found : undefined;
};

/** Returns the path of a file, if the file exists with exactly this spelling. */
export const findExact = (files: HostFiles, folder: string, inside: string): string | undefined => {
  const found = findSpelled(files, folder, inside);
  return found !== undefined && isSame(found, path.join(folder, inside)) ? found : undefined;
};
