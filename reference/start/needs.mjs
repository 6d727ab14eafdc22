/**
 * Checks what a computer needs before it can run the programs of the kit: a Node.js that is new enough, and the
 * packages.
 *
 * Old versions of Node.js read this file too, so it is written for Node.js 12.
 */
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'fs';
import { createRequire } from 'module';
import { isAbsolute, join, relative } from 'path';
import { fileURLToPath } from 'url';

/** The folder of package.json. */
export const ROOT = fileURLToPath(new URL('../../', import.meta.url));

/**
 * Makes the path of a file relative to the project's root. A service starts the kit from another folder, with absolute
 * paths.
 *
 * @param {string} file from the root, or absolute
 */
export const namedFromRoot = (file) =>
  isAbsolute(file) && existsSync(file)
    ? relative(realpathSync(ROOT), realpathSync(file)).replace(/\\/g, '/')
    : file;

/** @param {string} file from the root */
const read = (file) => JSON.parse(readFileSync(join(ROOT, file), 'utf8'));

const { engines, dependencies, devDependencies } = read('package.json');

/** The oldest version of Node.js that runs the kit, such as `26`. */
export const NODE_MIN = engines.node.replace('>=', '');

/** What to do about a Node.js that is too old. */
export const NODE_ADVISED = [
  'Install the version marked LTS from',
  'https://nodejs.org/',
  'Then open a new terminal.',
];

/**
 * @param {string} version such as `26.15.1`
 * @param {string} versionMin such as `26` or `26.4`
 */
export const isAtLeast = (version, versionMin) => {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  const [majorMin = 0, minorMin = 0] = versionMin.split('.').map(Number);
  return major > majorMin || (major === majorMin && minor >= minorMin);
};

/** @param {string} version of Node.js */
export const isNewEnough = (version) => isAtLeast(version, NODE_MIN);

/**
 * The names of the packages that are not installed.
 *
 * @param {boolean} isNode whether only a node is to run: labs and tests need more packages
 * @returns {string[]}
 */
export const missingPackages = (isNode) => {
  const folders = createRequire(import.meta.url).resolve.paths('a-package') || [];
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
export const isHalfInstalled = () =>
  existsSync(join(ROOT, 'node_modules')) &&
  !['node_modules/.bin', INSTALLED].some((name) => existsSync(join(ROOT, name)));

/**
 * Whether packages are missing or incomplete.
 *
 * @param {boolean} isNode whether only a node is to run
 */
export const areMissing = (isNode) => missingPackages(isNode).length > 0 || isHalfInstalled();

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
