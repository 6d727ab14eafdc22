/**
 * `node check-types.mjs FOLDER...` checks the types of the projects in these folders, with TypeScript 7. The compiler
 * is started by its path, because version 6 has a command `tsc` too, and npm links either of the two.
 */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

const TSC = join(import.meta.dirname, '../node_modules/typescript/bin/tsc');

for (const folder of process.argv.slice(2)) {
  const { status } = spawnSync(process.execPath, [TSC, '--project', folder], { stdio: 'inherit' });
  if (status !== 0) process.exitCode = 1;
}
