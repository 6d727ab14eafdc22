/** Makes temporary folders for grading and for handouts, such as the folder into which a submission is unpacked. */
import { mkdtempSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { discardFolder } from '#start/busy-files.mjs';

const folders: string[] = [];

const removeAll = (): void => {
  for (const folder of folders) discardFolder(folder);
};

/** Makes a new folder. It is removed when this process ends, unless the process is killed. */
export const temporaryFolder = (): string => {
  const folder = realpathSync(mkdtempSync(path.join(tmpdir(), 'murmuration-grade-')));
  if (folders.length === 0) process.on('exit', removeAll);
  folders.push(folder);
  return folder;
};
