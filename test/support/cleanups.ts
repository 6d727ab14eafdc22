/** The children and folders of a test file, which end with that file. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** What `cleanUp` calls, the newest first. */
export const cleanups = new Set<() => void>();

/** Kills what still runs and removes what was made; for `afterAll`. */
export const cleanUp = (): void => {
  const all = [...cleanups].reverse();
  cleanups.clear();
  for (const cleanup of all) cleanup();
};

/** A directory of its own, removed by `cleanUp`, also while a child that was killed is on its way out. */
export const temporary = (): string => {
  const directory = mkdtempSync(join(tmpdir(), 'murmuration-test-'));
  cleanups.add(() => rmSync(directory, { recursive: true, force: true, maxRetries: 10 }));
  return directory;
};
