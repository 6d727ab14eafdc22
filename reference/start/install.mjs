/**
 * Installs the packages of a clone if any are missing, also over an incomplete installation. `npm test` begins with this
 * file, and so does `npm start`, whose word `demo` asks only for the packages of a node.
 *
 * Old versions of Node.js read this file too. Only what `import()` loads may be written for new ones.
 */
import { areMissing, isNewEnough } from './needs.mjs';

const isNode = process.argv[2] === 'demo';

// With a Node.js that is too old, start.mjs comes next and says so.
if (isNewEnough(process.versions.node) && areMissing(isNode)) {
  void import('./installation.mjs').then(async ({ install }) => {
    process.exitCode = await install(isNode);
  });
}
