/**
 * Provides a folder for built scripts if the kit's own folder cannot be written, as in a kit that a teacher shares or
 * one on a read-only disk. It is in the temporary directory, and there is one for each user and kit.
 */
import { createHash } from 'node:crypto';
import { lstatSync, mkdirSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

/**
 * Makes the folder, if it is not there.
 *
 * @param {string} root of the kit
 * @returns {string | undefined} undefined if there can be none that is safe
 */
export const fallbackFolder = (root) => {
  try {
    const user = process.getuid?.() ?? '';
    const name = createHash('sha256').update(`${user} ${root}`).digest('hex').slice(0, 16);
    const folder = path.join(tmpdir(), `murmuration-built-${name}`);
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    // Every user may write to the temporary directory, and scripts that somebody else has put there must not be run.
    const found = lstatSync(folder);
    const isOwn = user === '' || (found.uid === user && (found.mode & 0o77) === 0);
    if (!isOwn || !found.isDirectory()) return undefined;
    // Scripts look for packages in the folders above them.
    const packages = path.join(folder, 'node_modules');
    if (!lstatSync(packages, { throwIfNoEntry: false })) {
      symlinkSync(path.join(root, 'node_modules'), packages, 'junction');
    }
    return folder;
  } catch {
    return undefined;
  }
};
