/** `tsx install.ts FOLDER...` installs the packages of each folder's own package.json, unless they are there. */
import { spawnSync } from 'node:child_process';

/** Returns npm's exit code. A shell finds `npm.cmd` on Windows. */
const npm = (words: string, stdio: 'ignore' | 'inherit'): number =>
  spawnSync(`npm ${words} --include=dev --no-audit --no-fund`, { shell: true, stdio }).status ?? 1;

for (const folder of process.argv.slice(2)) {
  if (npm(`ls --prefix ${folder}`, 'ignore') === 0) continue;
  process.exitCode = npm(`ci --prefix ${folder}`, 'inherit');
  if (process.exitCode !== 0) break;
}
