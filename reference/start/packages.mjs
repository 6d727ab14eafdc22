/** Checks that the packages of the kit are installed, have the right versions, and can run. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { ROOT } from './bundle.mjs';
import { INCLUDE, REINSTALL } from './typed-in-clone.mjs';

const require = createRequire(import.meta.url);

/** @param {string} file from the root */
const read = (file) => JSON.parse(readFileSync(join(ROOT, file), 'utf8'));

/**
 * The names of the packages that are not installed.
 *
 * @param {boolean} isNode whether only a node is to run: labs and tests need more packages
 * @returns {string[]}
 */
const missingPackages = (isNode) => {
  const { dependencies, devDependencies } = read('package.json');
  const folders = require.resolve.paths('a-package') ?? [];
  return Object.keys(isNode ? dependencies : { ...dependencies, ...devDependencies }).filter(
    (name) => !folders.some((folder) => existsSync(join(folder, name, 'package.json'))),
  );
};

/** The lock file lists what npm should install. npm's hidden lock file lists what it has installed. */
const WANTED = 'package-lock.json';
const INSTALLED = 'node_modules/.package-lock.json';

/**
 * Whether npm was ended before it had installed everything: it makes the folder `.bin` near the end, and writes
 * `INSTALLED` last. Other installers do not write that file.
 */
const isHalfInstalled = () =>
  existsSync(join(ROOT, WANTED)) &&
  existsSync(join(ROOT, 'node_modules')) &&
  !['node_modules/.bin', INSTALLED].some((name) => existsSync(join(ROOT, name)));

/** If more packages than this are missing, a list of their names does not help. */
const NAMED_MAX = 3;

/**
 * Which packages are missing or incomplete, and what to type; [] if none is. The lines fit a terminal of 40 columns.
 *
 * @param {boolean} isNode whether only a node is to run
 * @param {string} install the command that installs packages
 */
export const packagesProblem = (isNode, install) => {
  const missing = missingPackages(isNode);
  const advice = `Type: ${install}`;
  if (missing.length > NAMED_MAX) return ['Packages of the kit are not installed.', advice];
  if (missing.length > 0) return ['These packages are not installed:', ...missing, advice];
  return isHalfInstalled() ? ['npm did not finish installing the packages.', advice] : [];
};

/** @param {string} file from the root */
const changedAt = (file) => statSync(join(ROOT, file)).mtimeMs;

/** Whether an update of the kit brought other versions of packages than those that npm has installed. */
export const areOtherVersions = () => {
  try {
    // Most starts return here, which saves the millisecond that reading both files takes.
    if (changedAt(WANTED) <= changedAt(INSTALLED)) return false;
    const wanted = read(WANTED).packages;
    const installed = read(INSTALLED).packages;
    return Object.keys(installed).some(
      (name) => wanted[name] && wanted[name].version !== installed[name].version,
    );
  } catch {
    // An installer other than npm has installed the packages.
    return false;
  }
};

/** The sources of the programs, without what a learner writes and what only the site has. */
const SOURCES = ['labs', 'reference'];
const OTHERS = ['labs/mine', 'labs/workbench'];

/**
 * Whether a source of the kit has changed since a file was built.
 *
 * @param {string} built from the root
 */
export const isOlderThanSources = (built) => {
  const builtAt = changedAt(built);
  /** @type {(folder: string) => boolean} */
  const hasNewer = (folder) =>
    readdirSync(join(ROOT, folder), { withFileTypes: true }).some((entry) => {
      const place = `${folder}/${entry.name}`;
      if (entry.isDirectory()) return !OTHERS.includes(place) && hasNewer(place);
      return entry.isFile() && changedAt(place) > builtAt;
    });
  return SOURCES.some(hasNewer);
};

/** Older versions lack the reporter `tree`. */
const VITEST_MIN = 4;

/**
 * Why the installed vitest cannot run, and what to do; [] if it can. The lines fit a terminal of 40 columns.
 *
 * @returns {Promise<string[]>}
 */
export const vitestProblem = async () => {
  const { version } = require('vitest/package.json');
  if (Number.parseInt(version) < VITEST_MIN) {
    return [
      `Tests need vitest ${VITEST_MIN} or newer.`,
      `This project has vitest ${version}.`,
      `Type: npm install --save-dev${INCLUDE} vitest@${VITEST_MIN}`,
    ];
  }
  try {
    await import('vitest/node');
    return [];
  } catch (error) {
    if (String(error).includes("Cannot find package 'vite'")) {
      return ['vitest needs the package vite.', `Type: npm install --save-dev${INCLUDE} vite`];
    }
    return [
      'vitest does not load. Its binary is',
      'missing if it was installed for another',
      'computer or with another Node.js.',
      `To repair it, ${REINSTALL}.`,
    ];
  }
};
