/**
 * Checks whether other users have access to a file. Some file systems (FAT, exFAT, many network drives) keep no modes.
 */
import { stat } from 'node:fs/promises';

/** Permission bits of group and others. */
const OTHERS = 0o077;

/** Whether a mode gives access to other users. It is always false on Windows, which has no such bits. */
export const isOpenMode = (mode: number): boolean =>
  process.platform !== 'win32' && (mode & OTHERS) !== 0;

/**
 * Whether other users have access. For a new file with mode 0600, true means that its file system does not keep modes.
 */
export const isOpenToOthers = async (path: string): Promise<boolean> =>
  isOpenMode((await stat(path)).mode);
