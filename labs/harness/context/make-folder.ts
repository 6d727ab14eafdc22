/** Makes a folder and its missing parent folders. */
import { existsSync, mkdirSync } from 'node:fs';
import path from 'node:path';

/** Returns the topmost folder that it made. It avoids the option `recursive`, with which Node 26.0 hangs on /proc/x. */
export const makeFolder = (folder: string): string | undefined => {
  if (existsSync(folder)) return undefined;
  const above = makeFolder(path.dirname(folder));
  mkdirSync(folder);
  return above ?? folder;
};
