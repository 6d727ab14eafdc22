/**
 * What a person types in a project that has the kit as a package, and how npm starts it. Written for Node.js 12, as
 * typed-in-clone.mjs is, which explains each name.
 */
import { INCLUDE } from './omitted.mjs';

export const INSTALL = `npm install${INCLUDE}`;

export const REINSTALL = `delete the folder node_modules, then type "${INSTALL}"`;

export const PROJECT = 'your project';

export const SCRIPT = 'murmuration-kit ';

const { npm_lifecycle_event: event, npm_lifecycle_script: script = '' } = process.env;

/** What `npx murmuration-kit ...` gives as the script, without what follows: npm 10 writes no quotes. */
const BY_NPX = /^(['"]?)murmuration-kit\1$/;

/** @param {string} name of the command */
export const isByNpm = (name) => script.startsWith(SCRIPT + name) || BY_NPX.test(script);

/** What a course folder has as the script that npm runs now. */
const inCourse = SCRIPT + (event === 'test' ? 'lab test' : event === 'docs' ? 'lab read' : event);

/**
 * `npm run lab` is a command where package.json has the script `"lab": "murmuration-kit lab"`. If npm runs such a
 * script now, the others are there too. `npx` works everywhere.
 */
export const RUN = event && script === inCourse ? 'npm run' : 'npx murmuration-kit';
