/**
 * The commands that messages suggest in a project that has the kit as a package, and a test for whether npm started the
 * process. `reference/start/typed-in-clone.mjs` explains each name.
 */
import { INCLUDE } from '../reference/start/typed-in-clone.mjs';

export { INCLUDE };

export const INSTALL = `npm install${INCLUDE}`;

export const REINSTALL = `delete the folder node_modules, then type "${INSTALL}"`;

export const PROJECT = 'your project';

export const SCRIPT = 'murmuration-kit ';

const { npm_lifecycle_event: event, npm_lifecycle_script: script = '' } = process.env;

/** Matches the script that `npx murmuration-kit ...` reports, which has no arguments. */
const BY_NPX = /^(['"]?)murmuration-kit\1$/;

/** @param {string} name of the command */
export const isByNpm = (name) => script.startsWith(SCRIPT + name) || BY_NPX.test(script);

/** The text that the currently running npm script has in a course folder. */
const inCourse = SCRIPT + (event === 'test' ? 'lab test' : event === 'docs' ? 'lab read' : event);

/**
 * `npm run lab` is a command where package.json has the script `"lab": "murmuration-kit lab"`. If npm runs such a
 * script now, the others are there too. `npx` works everywhere.
 */
export const RUN = event && script === inCourse ? 'npm run' : 'npx murmuration-kit';
