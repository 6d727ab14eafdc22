/**
 * Handles a command that finds packages missing. In a clone without `node_modules`, it installs them if npm started it.
 * Otherwise it only advises, because `npm ci` would empty that folder, and a service must not download anything.
 */
import { lstatSync } from 'node:fs';
import path from 'node:path';
import { endWithNpm } from './end-with-npm.mjs';
import { isLocked } from './install-lock.mjs';
import { install, refuse, UNDER_WAY } from './installation.mjs';
import { ROOT } from './needs.mjs';
import { isByNpm } from './typed-in-clone.mjs';

/** These installers run scripts with the same variables as npm. */
const OTHER_INSTALLER = /^(?:pnpm|yarn|bun)\//;

/** @param {string} file */
const mayInstall = (file) =>
  file.endsWith('.ts') &&
  isByNpm(file) &&
  !OTHER_INSTALLER.test(process.env['npm_config_user_agent'] ?? '') &&
  !lstatSync(path.join(ROOT, 'node_modules'), { throwIfNoEntry: false });

/**
 * @param {string} file the program of the command, from the root
 * @param {readonly string[]} advice what is missing, and what to type
 * @returns {Promise<number>} 0 if the command can run now, or else its exit code
 */
export const installOrAdvise = async (file, advice) => {
  if (!mayInstall(file)) return refuse(isLocked() ? UNDER_WAY : advice);
  // Otherwise a node could start after npm was ended, and never stop.
  endWithNpm(file);
  return install(file === 'reference/main.ts');
};
