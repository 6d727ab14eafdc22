/**
 * Installs the packages of a clone if any are missing or the installation is incomplete. `npm test` begins with this
 * file. So does `npm start`, which passes the argument `demo`: then only the packages that a node needs are required.
 *
 * Old versions of Node.js read this file too. Only what `import()` loads may be written for new ones.
 */
import { areMissing, isNewEnough } from './needs.mjs';

const isNode = process.argv[2] === 'demo';

// If Node.js is too old, start.mjs runs next and reports that.
if (isNewEnough(process.versions.node) && areMissing(isNode)) {
  void import('./installation.mjs').then(async ({ install }) => {
    process.exitCode = await install(isNode);
  });
}
