/**
 * A lock file that keeps two commands of the kit from installing at once, because `npm ci` begins by deleting all
 * packages. It lists the ids of the installing processes, and is stale once they have all ended.
 *
 * Where the file cannot be written, npm runs without the lock, and reports it if the packages cannot be written either.
 */
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { removeFile } from './busy-files.mjs';
import { ROOT } from './needs.mjs';
import { makeStateFolder } from './state-folder.mjs';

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
    makeStateFolder(path.dirname(LOCK));
    change();
    return undefined;
  } catch (error) {
    return codeOf(error);
  }
};

export const unlock = () => void errorOf(() => removeFile(LOCK));

const create = () => errorOf(() => writeFileSync(LOCK, String(process.pid), { flag: 'wx' }));

/** Takes the lock, and replaces a stale one. Returns false if another command holds it. */
export const lock = () => {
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
export const shareLock = (pid) => void errorOf(() => appendFileSync(LOCK, ` ${pid}`));
