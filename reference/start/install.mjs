/** Installs the packages of a clone with npm, and reports on standard error. */
import { exec } from 'node:child_process';
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { ROOT } from './bundle.mjs';
import { removeFile } from './busy-files.mjs';
import { packagesProblem } from './packages.mjs';
import { INCLUDE, INSTALL } from './typed-in-clone.mjs';

/**
 * Keeps two commands from installing at once, because `npm ci` begins by deleting all packages. The file lists the ids
 * of the installing processes, and is stale once they have all ended. Where it cannot be written, npm runs without it.
 */
const LOCK = path.join(ROOT, '.state', 'install.lock');

/** @param {unknown} error */
const codeOf = (error) => /** @type {NodeJS.ErrnoException} */ (error).code;

/** @param {number} pid */
const isRunning = (pid) => {
  try {
    // In a container, a later command may get the id of a killed one.
    return pid !== process.pid && process.kill(pid, 0);
  } catch (error) {
    return codeOf(error) === 'EPERM';
  }
};

/** Whether another command holds the lock. */
export const isLocked = () => {
  try {
    const text = readFileSync(LOCK, 'utf8');
    // The file is empty for a moment after it is created.
    return text === '' || text.split(' ').map(Number).some(isRunning);
  } catch {
    return false;
  }
};

/**
 * Changes the lock file, and returns the code of the error if that fails.
 *
 * @param {() => void} change
 */
const errorOf = (change) => {
  try {
    mkdirSync(path.dirname(LOCK), { recursive: true });
    change();
    return undefined;
  } catch (error) {
    return codeOf(error);
  }
};

const unlock = () => void errorOf(() => removeFile(LOCK));

const create = () => errorOf(() => writeFileSync(LOCK, String(process.pid), { flag: 'wx' }));

/** Takes the lock, and replaces a stale one. Returns false if another command holds it. */
const lock = () => {
  if (create() !== 'EEXIST') return true;
  if (isLocked()) return false;
  unlock();
  return create() !== 'EEXIST' || !isLocked();
};

/**
 * Keeps the lock while this process runs too, because npm goes on if the command that started it is killed.
 *
 * @param {number} pid
 */
const shareLock = (pid) => void errorOf(() => appendFileSync(LOCK, ` ${pid}`));

const OPTIONS = [
  // By default, npm waits more than a minute before it gives up on a registry.
  '--fetch-retry-mintimeout=1000 --fetch-retry-maxtimeout=5000',
  '--json --loglevel=silent',
];

/** The codes of npm for a registry that cannot be reached, is not trusted, or answers with an error. */
const REGISTRY_ERROR = /^E(?:CONN|NOTFOUND|AI_|NET|HOST|NOTCACHED|\d{3}$)|TIME|CERT|SIGNATURE/;

/** The last line helps if an unrelated process has got an id from a stale lock. */
export const UNDER_WAY = [
  'Another command is installing packages.',
  'When it is done, type this one again.',
  `If none is running, type: ${INSTALL}`,
];

/**
 * Why npm failed, and what to type.
 *
 * @param {string} command
 * @param {string} report what npm printed: JSON, unless npm itself broke
 */
const explain = (command, report) => {
  try {
    const { code, summary } = JSON.parse(report).error;
    if (!REGISTRY_ERROR.test(code)) return [summary, `For the details, type: ${command}`];
    return [
      'The download from the registry failed:',
      summary,
      'Check your network and your proxy.',
      'Then type the command again.',
    ];
  } catch {
    return [`To see why, type: ${command}`];
  }
};

/**
 * Runs npm to its end.
 *
 * @param {string} command
 * @returns {Promise<{ hasFailed: boolean, isInterrupted: boolean, report: string }>}
 */
const runNpm = (command) =>
  new Promise((resolve) => {
    // After Ctrl-C, npm goes on for some seconds and takes its changes back. A second start must not run next to that.
    let isInterrupted = false;
    const interrupt = () => {
      isInterrupted = true;
      console.error('Waiting for npm to stop ...');
    };
    process.on('SIGINT', interrupt);
    const { pid } = exec([command, ...OPTIONS].join(' '), { cwd: ROOT }, (error, report) => {
      process.off('SIGINT', interrupt);
      resolve({ hasFailed: error !== null, isInterrupted, report });
    });
    if (pid !== undefined) shareLock(pid);
  });

/**
 * Installs all packages, unless another command is doing that.
 *
 * @param {boolean} isNode whether it is enough that a node can run afterwards
 * @returns {Promise<readonly string[]>} why the packages are not installed; [] if they are. After Ctrl-C, it exits.
 */
export const install = async (isNode) => {
  if (!lock()) return UNDER_WAY;
  // `npm ci` first deletes all packages. Without a registry, a node that could run would be left with none.
  const canRunNode = packagesProblem(true, INSTALL).length === 0;
  const command = canRunNode ? `npm install --no-save${INCLUDE}` : INSTALL;
  console.error(`Packages of the kit are missing.\nInstalling them with ${command} ...`);
  const { hasFailed, isInterrupted, report } = await runNpm(command).finally(unlock);
  if (isInterrupted) process.exit(130);
  if (hasFailed || packagesProblem(isNode, INSTALL).length > 0)
    return ['The packages could not be installed.', ...explain(command, report)];
  console.error('The packages are installed.\n');
  return [];
};
