/** Creates the folder `.state`, in which the kit stores a user's state between commands. */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** Makes the folder, if it is not there. A new one gets a `.gitignore` that ignores all its files. */
export const makeStateFolder = (folder: string): void => {
  const isNew = mkdirSync(folder, { recursive: true }) !== undefined;
  if (isNew) writeFileSync(path.join(folder, '.gitignore'), '*\n');
};
