/**
 * Advises the user what to do about an error of the disk, such as a full disk. The advice is the end of an error
 * message.
 */
import { messageOf } from '#contracts/faults.ts';
import { DISK_FULL, isFileInUse } from '#start/system-errors.mjs';

/** The errors of a disk that cannot sync a folder or take a lock, such as some network drives and FUSE file systems. */
const UNABLE =
  /EINVAL|ENOSYS|ENOTSUP|Invalid argument|not implemented|not supported|Incorrect function/i;

export interface DiskAdviceOptions {
  /** What to do once the cause is removed, such as a full disk. */
  readonly again?: string;
  /** The advice for an error that this file does not know. */
  readonly otherwise?: string;
}

export const diskAdvice = (
  error: unknown,
  {
    again = 'type the command again',
    otherwise = 'check the disk and the permissions of the directory',
  }: DiskAdviceOptions = {},
): string => {
  const reason = messageOf(error);
  if (DISK_FULL.test(reason)) return `the disk is full. Make room on it, then ${again}`;
  if (isFileInUse(reason))
    return `another program has the file open, such as a virus scanner or OneDrive. Wait for it or close it, then ${again}`;
  if (UNABLE.test(reason))
    return 'this kind of disk cannot do that. Choose a directory on another disk';
  return otherwise;
};

/** The advice for a file that the user named. */
export const fileAdvice = (error: unknown): string => {
  const reason = messageOf(error);
  if (DISK_FULL.test(reason))
    return 'The disk is full: make room on it, or name a file on another disk';
  if (isFileInUse(reason))
    return 'Another program has it open: close it there, or name another file';
  return 'Name a file that can be written';
};
