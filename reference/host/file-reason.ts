/**
 * Translates an error of the file system into plain words that can follow the file's name in a message. Any other error
 * keeps its message.
 */
import { messageOf } from '#contracts/faults.ts';

type Reasons = { readonly [code: string]: string };

const OF_PATH: Reasons = {
  EISDIR: 'it is a folder',
  ENAMETOOLONG: 'the name is too long',
  ELOOP: 'its symbolic links form a loop',
};

const OF_READING: Reasons = {
  ...OF_PATH,
  ENOENT: 'there is no such file',
  ENOTDIR: 'a part of its path is not a folder',
  EACCES: 'you may not read it',
  EPERM: 'you may not read it',
};

const OF_WRITING: Reasons = {
  ...OF_PATH,
  ENOENT: 'there is no such folder',
  ENOTDIR: 'there is no such folder',
  EACCES: 'you may not write there',
  EPERM: 'you may not write there',
  EROFS: 'this disk can only be read',
  EEXIST: 'a file is in the way',
};

const reasonIn = (reasons: Reasons, error: unknown): string =>
  reasons[(error as NodeJS.ErrnoException | undefined)?.code ?? ''] ?? messageOf(error);

export const whyUnreadable = (error: unknown): string => reasonIn(OF_READING, error);

export const whyUnwritable = (error: unknown): string => reasonIn(OF_WRITING, error);
