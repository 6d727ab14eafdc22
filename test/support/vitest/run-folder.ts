/** Runs once before all test files: a folder that they share, as `inject('runFolder')`. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';

declare module 'vitest' {
  interface ProvidedContext {
    runFolder: string;
  }
}

export const setup = (project: TestProject) => {
  const folder = mkdtempSync(join(tmpdir(), 'murmuration-tests-'));
  project.provide('runFolder', folder);
  return () => rmSync(folder, { recursive: true, force: true });
};
