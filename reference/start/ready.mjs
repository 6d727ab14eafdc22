/**
 * Explains why this computer cannot run the programs of the kit: Node.js is too old, or packages are missing. Like
 * needs.mjs, this file is written for Node.js 12.
 */
import { isNewEnough, missingPackages, NODE_ADVISED, NODE_MIN } from './needs.mjs';

/** If more packages than this are missing, a list of their names does not help. */
const NAMED_MAX = 3;

/**
 * Why a file of the project cannot run, and what to do; [] if it can. The lines also fit a terminal of 40 columns.
 *
 * @param {string} file from the root
 * @param {string} install the command that installs packages
 */
export const obstacle = (file, install) => {
  const { node } = process.versions;
  if (!isNewEnough(node)) {
    return [
      `Node.js ${node} is too old for this kit.`,
      `It needs Node.js ${NODE_MIN} or newer.`,
      ...NODE_ADVISED,
    ];
  }
  const missing = missingPackages(file === 'reference/main.ts');
  if (missing.length > NAMED_MAX)
    return ['Packages of the kit are not installed.', `Type: ${install}`];
  if (missing.length > 0) {
    return ['These packages are not installed:', ...missing, `Type: ${install}`];
  }
  return [];
};
