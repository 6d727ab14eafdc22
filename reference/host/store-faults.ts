/**
 * Turns the errors of LevelDB into Faults that say what to do.
 *
 * On Windows, LevelDB passes on a sentence of the system in the user's language, without a code. So where the advice
 * depends on the cause, this file finds the cause through node:fs, whose errors have codes.
 */
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import { Fault, messageOf } from '#contracts/faults.ts';
import { tryWriting } from './try-writing.ts';
import { diskAdvice } from './disk-advice.ts';
import { lacksManifest } from './store-folder.ts';

const ADVICE: { readonly [code: string]: string } = {
  EEXIST: 'a file is in the way: move it, or choose another data directory',
  ENOENT: 'no folder can be made there: choose another data directory',
  ENOTDIR: 'a file is in the way: move it, or choose another data directory',
  EACCES: 'this user may not write there: choose another data directory, or change its owner',
  EPERM: 'this user may not write there: choose another data directory, or change its owner',
  EROFS: 'nothing can be written there: choose another data directory',
  LEVEL_CORRUPTION:
    'its files are damaged: restore a backup into a new directory, or move the folder "store" away and let peers fill a new one',
};

const codeOf = (error: unknown): string => (error as NodeJS.ErrnoException | undefined)?.code ?? '';

/** The library wraps what LevelDB reports at the opening. */
const unwrapped = (error: unknown): unknown =>
  error instanceof Error && error.cause !== undefined ? error.cause : error;

/** Whether LevelDB for Windows could not replace the file `CURRENT`, as it does at each opening. */
export const isRenameRefused = (error: unknown): boolean =>
  messageOf(unwrapped(error)).startsWith('IO error: RenameFile ');

/** On Windows, the error of a trial write if that fails too, such as ENOSPC. Otherwise the error of LevelDB. */
export const causeOfFailedWrite = (directory: string, error: unknown): unknown => {
  try {
    if (process.platform === 'win32' && codeOf(error) === 'LEVEL_IO_ERROR') tryWriting(directory);
    return error;
  } catch (cause) {
    return cause;
  }
};

/** LevelDB for Windows reports a store as locked whenever it cannot open `LOCK`. Only EBUSY means that it is. */
const causeOfFailedLock = async (directory: string, error: unknown): Promise<unknown> => {
  // On Unix, closing the file would release a lock that this process holds.
  if (process.platform !== 'win32') return error;
  try {
    const lock = await open(join(directory, 'LOCK'), 'a');
    const status = await lock.stat();
    await lock.close();
    return status.isFile() ? error : new Error('LOCK is not a regular file');
  } catch (cause) {
    return codeOf(cause) === 'EBUSY' ? error : cause;
  }
};

/** Windows ends its sentences with a line break. */
const reasonOf = (cause: unknown): string => messageOf(cause).trimEnd();

/** `store_locked` if another process has the store in this folder, and `store_failed` otherwise. */
export const openingFault = async (directory: string, error: unknown): Promise<Fault> => {
  const reported = unwrapped(error);
  const cause =
    codeOf(reported) === 'LEVEL_LOCKED'
      ? await causeOfFailedLock(directory, reported)
      : causeOfFailedWrite(directory, reported);
  if (codeOf(cause) === 'LEVEL_LOCKED') {
    const message = `another process has the store in ${directory} open. If a node runs there, use that node, or stop it with Ctrl-C in its terminal or with the subcommand "stop". If it was suspended with Ctrl-Z, type "fg" there first. If another command runs there, wait for its end`;
    return new Fault('store_locked', message, { cause });
  }
  // LevelDB calls a missing manifest an error of input and output.
  const code = (await lacksManifest(directory)) ? 'LEVEL_CORRUPTION' : codeOf(cause);
  return new Fault(
    'store_failed',
    `the store in ${directory} cannot be opened (${reasonOf(cause)}): ${ADVICE[code] ?? diskAdvice(cause)}`,
    { cause },
  );
};

/** The Fault `store_failed` for an error in reading an open store. */
export const readingFault = (cause: unknown): Fault =>
  new Fault(
    'store_failed',
    `The store could not be read (${reasonOf(cause)}): ${ADVICE[codeOf(cause)] ?? diskAdvice(cause)}`,
    { cause },
  );
