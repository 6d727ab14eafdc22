/** Runs once before all test files: provides what they can `inject`. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';

declare module 'vitest' {
  interface ProvidedContext {
    /** A folder that all test files share. */
    runFolder: string;
    /** Whether vitest was started with `--update`. */
    isRenewing: boolean;
  }
}

export const setup = (project: TestProject) => {
  const folder = mkdtempSync(join(tmpdir(), 'murmuration-tests-'));
  project.provide('runFolder', folder);
  // Tests start many programs without the launcher, which would turn the compile cache on.
  process.env['NODE_COMPILE_CACHE'] = join(folder, 'compiled');
  project.provide('isRenewing', project.globalConfig.snapshotOptions.updateSnapshot === 'all');
  // A worker that exits may still be writing its compile cache.
  return () => rmSync(folder, { recursive: true, force: true, maxRetries: 10 });
};
