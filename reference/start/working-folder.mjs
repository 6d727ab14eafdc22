/**
 * Makes the folder in which a command was typed its working folder, so that paths are relative to it. `npm run` starts
 * every script in the project's root, and names the original folder in INIT_CWD. `npx` does not change the folder.
 */
import { realpathSync } from 'node:fs';
import path from 'node:path';
import { COURSE } from './built.mjs';
import { SCRIPT } from './typed-in-clone.mjs';

/** The folder in which a person typed `npm run ...`; undefined if npm did not start this command. */
const typedIn = () => {
  const { INIT_CWD: folder, npm_lifecycle_script: script = '' } = process.env;
  return script.startsWith(SCRIPT) ? folder : undefined;
};

/** @param {string} folder */
const isHere = (folder) => path.relative(realpathSync(folder), realpathSync('.')) === '';

/**
 * Changes to the folder in which the command was typed, unless the process was started in a folder other than the
 * project's root.
 */
export const enterWorkingFolder = () => {
  const folder = typedIn();
  if (folder === undefined || !isHere(COURSE)) return;
  try {
    process.chdir(folder);
  } catch {
    // The folder was removed or became inaccessible meanwhile, so the command stays in the root.
  }
};
