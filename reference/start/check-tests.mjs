/**
 * Checks that the kit's tests can run here, and exits with code 4 if not: vitest must load, and must be able to write
 * files in `node_modules`. The argument `system` after `vitest` asks for the system tests.
 */
import path from 'node:path';
import { ROOT } from './built.mjs';
import { systemAdvice } from './system-errors.mjs';
import { tryWriting } from './try-writing.mjs';
import { vitestProblem } from './vitest-problem.mjs';

const problem = () => {
  if (process.argv[3] === 'system' && process.platform !== 'linux') {
    return ['The system tests need Linux.', 'For the quick tests, type: npm test'];
  }
  try {
    tryWriting(path.join(ROOT, 'node_modules', '.vite-temp'));
  } catch (error) {
    return [systemAdvice(error) ?? `the kit cannot be written: ${String(error)}`];
  }
  return vitestProblem();
};

const lines = await problem();
for (const line of lines) console.error(line);
if (lines.length > 0) process.exitCode = 4;
