/** A reporter for `.ci/run`, which lists the slowest test files. */
import { appendFileSync } from 'node:fs';
import type { Reporter } from 'vitest/node';

/** Adds a line for each test file to `file`. Unlike vitest's own figure, it counts what a test file does while it loads. */
export const timesInto = (file: string): Reporter => ({
  onTestModuleEnd(module) {
    const { collectDuration, duration } = module.diagnostic();
    const seconds = ((collectDuration + duration) / 1_000).toFixed(0);
    appendFileSync(file, `${seconds.padStart(5)} s  ${module.relativeModuleId}\n`);
  },
});
