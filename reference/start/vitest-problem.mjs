/**
 * Checks that vitest can run, which needs more than the rest of the kit does. The check comes before the kit's tests
 * and before a learner's own tests.
 */
import { createRequire } from 'node:module';
import { isAtLeast, NODE_ADVISED } from './needs.mjs';
import { INCLUDE } from './omitted.mjs';
import { REINSTALL } from './typed-in-clone.mjs';

/** Older versions lack the reporter `tree`. */
const VITEST_MIN = '4';

/**
 * Whether the Vite of the lock file, which vitest uses, runs on this version of Node.js. On any other, npm leaves out its binary.
 *
 * @param {string} node such as `22.11.0`
 */
export const runsVite = (node) =>
  isAtLeast(node, '22.12') || (isAtLeast(node, '20.19') && !isAtLeast(node, '21'));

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
    // The version of Node.js alone does not decide: without a lock file, npm chooses an older Vite that runs on it.
    await import('vitest/node');
    return [];
  } catch {
    const { node } = process.versions;
    return runsVite(node)
      ? [
          'vitest does not load. Its binary is',
          'missing if it was installed for another',
          'computer or with another Node.js.',
          `To repair it, ${REINSTALL}.`,
        ]
      : [
          `vitest does not run on Node.js ${node}.`,
          'Tests need 20.19, or 22.12 and newer.',
          'The node and the labs work without them.',
          ...NODE_ADVISED,
        ];
  }
};
