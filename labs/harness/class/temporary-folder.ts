/** A folder for the files that are graded. */
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

/** It is removed when this process ends, unless the process is killed. */
export const temporaryFolder = (): string => {
  const folder = realpathSync(mkdtempSync(path.join(tmpdir(), 'murmuration-grade-')));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  return folder;
};
