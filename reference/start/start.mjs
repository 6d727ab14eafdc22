/**
 * The launcher of the kit's npm scripts. It starts a file of the project in this process, if this computer can run it:
 *
 *   node reference/start/start.mjs reference/main.ts demo
 *
 * In a fresh clone, a command that npm starts installs the packages first. Without a file it only checks the packages,
 * and with the argument `vitest` it also checks whether the tests could run.
 *
 * Old versions of Node.js read this file too. Only what `import()` loads may be written for new ones.
 */
import { areOtherVersions, isHalfInstalled, isNewEnough, namedFromRoot } from './needs.mjs';
import { obstacle } from './ready.mjs';
import { INSTALL } from './typed-in-clone.mjs';

const file = namedFromRoot(process.argv[2] || '');
const lines = obstacle(file, INSTALL);
if (lines.length === 0 && isHalfInstalled()) {
  lines.push('npm did not finish installing the packages.', `Type: ${INSTALL}`);
}

const start = () => {
  if (file === 'vitest') void import('./check-tests.mjs');
  else if (file !== '') void import('./run.mjs');
};

if (lines.length === 0) {
  if (areOtherVersions()) console.error(`The packages are older than the kit.\nType: ${INSTALL}`);
  start();
} else if (isNewEnough(process.versions.node)) {
  void import('./first-command.mjs').then(async ({ installOrAdvise }) => {
    const code = await installOrAdvise(file, lines);
    if (code === 0) start();
    else process.exitCode = code;
  });
} else {
  for (const line of lines) console.error(line);
  process.exitCode = 4;
}
