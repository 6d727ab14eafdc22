/** Makes a folder and those above it. */
import { existsSync, mkdirSync } from 'node:fs';
import path from 'node:path';

/** Gives the first of the folders that were not there. Not `recursive`: Node 20 then never answers for /proc/x. */
export const makeFolder = (folder: string): string | undefined => {
  if (existsSync(folder)) return undefined;
  const above = makeFolder(path.dirname(folder));
  mkdirSync(folder);
  return above ?? folder;
};
