/**
 * Ends with 4 if the tests could not run here: vitest must load, and it writes files next to the packages. The word
 * `system` after `vitest` asks for the system tests.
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
