/**
 * Checks that vitest can run, which needs more than the rest of the kit does. The check comes before the kit's tests
 * and before a learner's own tests.
 */
import { createRequire } from 'node:module';
import { isAtLeast } from './needs.mjs';
import { INCLUDE } from './omitted.mjs';
import { REINSTALL } from './typed-in-clone.mjs';

/** Older versions lack the reporter `tree`. */
const VITEST_MIN = '4';

/**
 * Why the installed vitest cannot run, and what to do; [] if it can. The lines fit a terminal of 40 columns.
 *
 * @returns {Promise<string[]>}
 */
export const vitestProblem = async () => {
  const { version } = createRequire(import.meta.url)('vitest/package.json');
  if (!isAtLeast(version, VITEST_MIN)) {
    return [
      `Tests need vitest ${VITEST_MIN} or newer.`,
      `This project has vitest ${version}.`,
      `Type: npm install --save-dev${INCLUDE} vitest@${VITEST_MIN}`,
    ];
  }
  try {
    await import('vitest/node');
    return [];
  } catch (error) {
    if (String(error).includes("Cannot find package 'vite'")) {
      return ['vitest needs the package vite.', `Type: npm install --save-dev${INCLUDE} vite`];
    }
    return [
      'vitest does not load. Its binary is',
      'missing if it was installed for another',
      'computer or with another Node.js.',
      `To repair it, ${REINSTALL}.`,
    ];
  }
};
