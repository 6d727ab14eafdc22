/** Gives the released program the QUIC binding that it was released with, in place of today's. Needs the registry. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { bindingName } from '#reference/host/transport/quic/native.ts';
import { npmDone } from '#test/support/installed.ts';
import { releasedFolder } from '#test/support/released.ts';
import { unpack } from './archive.ts';

/** Gives the folder of the binding. */
export const installBinding = async (): Promise<string> => {
  const [release, name] = [releasedFolder(), bindingName()];
  const folder = join(release, 'node_modules', name);
  if (existsSync(folder)) return folder;
  const { optionalDependencies } = JSON.parse(readFileSync(join(release, 'package.json'), 'utf8'));
  const download = mkdtempSync(join(release, 'binding-'));
  const file = await npmDone(download, 'pack', '--silent', `${name}@${optionalDependencies[name]}`);
  unpack(join(download, file.trim()), download);
  mkdirSync(dirname(folder), { recursive: true });
  // Other tests start this release meanwhile, so the package appears in one step.
  renameSync(join(download, 'package'), folder);
  rmSync(download, { recursive: true });
  return folder;
};
