/**
 * File operations that are retried while a file is busy. Windows refuses to replace a file while any program has it
 * open, such as a reader, a virus scanner or the search index. It can also refuse to open a file that is being
 * replaced. So these operations are tried again there. On other systems, the same errors are permanent.
 */
import fs from 'node:fs';
import process from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';

/**
 * The nth pause takes n ms, so the tries never fall into step with a reader that polls. Together the pauses take 2 s.
 */
const PAUSES = 63;
/**
 * A caller that blocks its thread pauses for only 0.9 s in total. After 2 s, a graft (a real node with a learner's
 * layer) would report an endless loop.
 */
const BLOCKING_PAUSES = 42;

/** @type {(error: unknown) => string} */
const codeOf = (error) => /** @type {NodeJS.ErrnoException} */ (error).code ?? '';

/** @type {(error: unknown) => boolean} */
const hasBusyCode = (error) => ['EPERM', 'EACCES', 'EBUSY'].includes(codeOf(error));

/**
 * Repeats an operation while its file is busy. Rejects with the last error if the file stays busy.
 *
 * @template Value
 * @param {() => Promise<Value>} operation
 * @param {(error: unknown) => boolean} isBusy for errors that do not come from node:fs
 * @returns {Promise<Value>}
 */
export const retryWhileBusy = async (operation, isBusy = hasBusyCode) => {
  for (let pauseMs = 1; ; pauseMs += 1) {
    try {
      return await operation();
    } catch (error) {
      if (process.platform !== 'win32' || !isBusy(error) || pauseMs > PAUSES) throw error;
      await sleep(pauseMs);
    }
  }
};

/**
 * Works like `retryWhileBusy`, but the pauses block the thread.
 *
 * @template Value
 * @param {() => Value} operation
 * @returns {Value}
 */
export const retryWhileBusySync = (operation) => {
  for (let pauseMs = 1; ; pauseMs += 1) {
    try {
      return operation();
    } catch (error) {
      if (process.platform !== 'win32' || !hasBusyCode(error) || pauseMs > BLOCKING_PAUSES)
        throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, pauseMs);
    }
  }
};

/** @type {(from: string, to: string) => Promise<void>} */
export const rename = (from, to) => retryWhileBusy(() => fs.promises.rename(from, to));

/** @type {(from: string, to: string) => void} */
export const renameSync = (from, to) => retryWhileBusySync(() => fs.renameSync(from, to));

/**
 * Removes a file or a link, if it exists.
 *
 * @type {(file: string) => void}
 */
export const removeFile = (file) => retryWhileBusySync(() => fs.rmSync(file, { force: true }));

/** Another process may remove the same folder, and one that was killed may still add a file to it. */
const REMOVALS_MAX = 3;

/**
 * Removes a folder that is no longer needed. If it stays busy, it is left there, because the work of the command is
 * done.
 *
 * @param {string} folder
 * @returns {void}
 */
export const discardFolder = (folder) => {
  for (let count = 0; count < REMOVALS_MAX; count += 1) {
    try {
      retryWhileBusySync(() => fs.rmSync(folder, { recursive: true, force: true }));
      return;
    } catch (error) {
      if (hasBusyCode(error)) return;
      if (!['ENOENT', 'ENOTEMPTY'].includes(codeOf(error))) throw error;
    }
  }
};
