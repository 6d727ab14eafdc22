/**
 * The commands that messages suggest in a clone of the kit, and a test for whether npm started the process. In the npm
 * package, `.package/typed-in-package.mjs` replaces this file.
 */

/** The playground of the site reads this file in a browser. */
const { npm_config_omit: omit = '', NODE_ENV: mode } = globalThis.process?.env ?? {};

/**
 * Options that bring back the packages that npm leaves out here, because of its setting `omit` or because NODE_ENV is
 * `production`, such as ` --include=dev`. Without them, an install command that the kit suggests changes nothing.
 */
export const INCLUDE = ['dev', 'optional']
  .filter((kind) => omit.includes(kind) || (kind === 'dev' && mode === 'production'))
  .map((kind) => ` --include=${kind}`)
  .join('');

/** Installs the packages that the kit needs. */
export const INSTALL = `npm ci${INCLUDE}`;

/** Advice for a package that lacks a file, or that was installed for another computer. */
export const REINSTALL = `type "${INSTALL}"`;

/** Comes before the name of a command: `npm run lab 07`. */
export const RUN = 'npm run';

/** The folder that a person can copy to another place. */
export const PROJECT = 'the kit';

/** How the scripts of package.json start a command. In `npm start`, the installation comes before it. */
export const SCRIPT = 'node reference/start/start.mjs ';

/**
 * Whether npm started this command itself. Processes that a command starts have the same environment.
 *
 * @param {string} name what follows in the script: the file of the command
 */
export const isByNpm = (name) =>
  (process.env['npm_lifecycle_script'] ?? '').includes(SCRIPT + name);
