/**
 * Files by their exact spelling. Some file systems find `Clock.ts` where `clock.ts` is asked for, others do
 * not; code that is graded gets the same answer on all of them.
 */
import path from 'node:path';
import type { HostFiles } from './host.ts';

/** macOS may store an accented letter as two signs. */
const isSame = (left: string, right: string): boolean => left.normalize() === right.normalize();
const isAlike = (left: string, right: string): boolean =>
  isSame(left.toLowerCase(), right.toLowerCase());

/** A file below a folder, as the folders on the way spell it, whatever case it is asked for in. */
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

/** The file, if it is there and spelled like that. */
export const findExact = (files: HostFiles, folder: string, inside: string): string | undefined => {
  const found = findSpelled(files, folder, inside);
  return found !== undefined && isSame(found, path.join(folder, inside)) ? found : undefined;
};
