/**
 * Replaces `reference/start/built.mjs` in the npm package. There every program is a finished script in `dist/`, and
 * the user's own files are outside of the kit.
 */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { programOf, ROOT } from '#start/bundle.mjs';
import { SCRIPT } from './typed-in-package.mjs';

export { ROOT };

/**
 * Whether a folder is inside `node_modules`. Programs of the kit may start others there, but it is not the user's
 * project.
 */
const isInstalled = (/** @type {string} */ folder) =>
  folder.split(path.sep).includes('node_modules');

/** The nearest npm project from the working folder upwards, or the working folder if there is none. */
const nearestProject = () => {
  for (let folder = process.cwd(); ; folder = path.dirname(folder)) {
    if (!isInstalled(folder) && existsSync(path.join(folder, 'package.json'))) return folder;
    if (folder === path.dirname(folder)) return process.cwd();
  }
};

/** The project whose script npm runs: a person may have typed its name in another folder. */
const projectOfScript = () => {
  const { npm_lifecycle_script: script = '', npm_package_json: file } = process.env;
  return script.startsWith(SCRIPT) && file ? path.dirname(file) : undefined;
};

/** @type {typeof import('../reference/start/built.mjs').COURSE} */
export const COURSE = projectOfScript() ?? nearestProject();

/** @type {typeof import('../reference/start/built.mjs').MINE} */
export const MINE = COURSE;

/** @param {string} name */
const scriptOf = (name) => path.join(ROOT, 'dist', `${name}.mjs`);

/** @type {typeof import('../reference/start/built.mjs').built} */
export const built = (name) => Promise.resolve(scriptOf(name));

/** @type {typeof import('../reference/start/built.mjs').wordsToRun} */
export const wordsToRun = (file) => ['--enable-source-maps', scriptOf(programOf(file))];
