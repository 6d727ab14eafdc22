/** The launcher of the kit's npm scripts. It checks the version of Node.js, and run.mjs does the rest. */
import { checkNode } from './version.mjs';

if (checkNode()) {
  // Node.js exits with this code if a top-level `await` never settles.
  const UNSETTLED = 13;
  process.exitCode = UNSETTLED;
  void import('./run.mjs').then(() => {
    if (process.exitCode === UNSETTLED) process.exitCode = undefined;
  });
}
