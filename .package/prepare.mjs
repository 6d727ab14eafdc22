/**
 * npm calls this after each `npm ci` and `npm install` in a clone, which runs its sources, and before it packs the kit.
 * Only the package needs `dist/`. Old versions of Node.js read this file too.
 */
import { spawnSync } from 'node:child_process';
import { realpathSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { checkNode } from '../reference/start/version.mjs';

const ROOT = path.resolve(fileURLToPath(new URL('..', import.meta.url)));
const INSTALLATIONS = ['ci', 'install', 'install-ci-test', 'install-test'];

const { npm_command: command = '', npm_config_global: isGlobal } = process.env;
const { npm_config_local_prefix: project = '' } = process.env;

/**
 * Whether npm installs the packages of this clone. It packs what comes from a git address too, in a temporary folder,
 * while it installs into another project.
 */
const isForClone = () =>
  INSTALLATIONS.includes(command) &&
  isGlobal !== 'true' &&
  project !== '' &&
  realpathSync(project) === realpathSync(ROOT);

const build = async () => {
  const { packagesProblem } = await import('../reference/start/packages.mjs');
  const lines = packagesProblem(false, `npm ci --prefix "${ROOT}"`);
  for (const line of lines) console.error(line);
  // An installer may have cloned the kit below a folder `node_modules`, where Node.js strips no types by itself.
  const words = ['--import', 'tsx', path.join(ROOT, '.package', 'build.ts')];
  const isBuilt =
    lines.length === 0 &&
    spawnSync(process.execPath, words, { cwd: ROOT, stdio: 'inherit' }).status === 0;
  process.exitCode = isBuilt ? 0 : 1;
};

if (!isForClone() && checkNode()) void build();
