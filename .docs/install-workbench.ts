/** Installs the packages that the workbench needs, unless they are there. The other packages of `.docs` take 550 MB. */
import { spawnSync } from 'node:child_process';

/** A shell finds `npm.cmd` on Windows. */
const npm = (words: string, stdio: 'ignore' | 'inherit'): number =>
  spawnSync(`npm ${words} --omit=dev`, { cwd: import.meta.dirname, shell: true, stdio }).status ??
  1;

// Installing every time would remove the other packages, which `npm run docs` may have installed.
if (npm('ls', 'ignore') !== 0) {
  process.exitCode = npm('install --no-save --no-audit --no-fund', 'inherit');
}
