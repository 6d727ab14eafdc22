/**
 * The versions of the kit and of Node.js. The launchers import this file first and all others later, so only they and
 * this file must be readable by an old Node.js.
 */
import { readFileSync } from 'node:fs';

const readManifest = () =>
  JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'));

/** @returns {string} the version of the kit, such as `1.1.0` */
export const kitVersion = () => readManifest().version;

/** Whether this Node.js can run the kit. If it is too old, this prints what to do, and sets the exit code 4. */
export const checkNode = () => {
  const majorMin = Number(readManifest().engines.node.replace('>=', ''));
  if (Number.parseInt(process.versions.node) >= majorMin) return true;
  console.error(`Node.js ${process.versions.node} is too old for this kit.
It needs Node.js ${majorMin} or newer.
Install the version marked LTS from
https://nodejs.org/
Then open a new terminal.`);
  process.exitCode = 4;
  return false;
};
