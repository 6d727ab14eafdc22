/**
 * Finds the address from which npm installed this kit, so that `murmuration-kit new` can write it into the package.json
 * of a new course folder.
 */
import { existsSync, statSync } from 'node:fs';
import path from 'node:path';
import { ROOT } from '#start/built.mjs';
import { KIT, manifestIn } from '../context/manifest.ts';

export interface Address {
  /** A file, a folder, a repository or a range of versions. */
  readonly text: string;
  /** The absolute path of the packed kit. A project that uses it has a copy, and `text` names that copy. */
  readonly file?: string;
  /** Whether the kit's origin is unknown, so that npm looks for it in its registry. */
  readonly isGuess: boolean;
}

/** The address of a folder is its absolute path, which works from anywhere. */
const ofFolder = (folder: string): Address => ({
  text: `file:${folder.replaceAll('\\', '/')}`,
  isGuess: false,
});

/** The address from which the kit in that folder was installed. A version from the registry becomes a range. */
export const addressOf = (root = ROOT): Address => {
  const packages = path.dirname(root);
  // A kit outside of `node_modules` has a folder of its own, such as one to which npm has made a link.
  if (path.basename(packages) !== 'node_modules') {
    return ofFolder(root);
  }
  const project = path.dirname(packages);
  const { version } = manifestIn(root);
  const range = `^${version}`;
  // A global installation belongs to no project.
  if (!existsSync(path.join(project, 'package.json'))) return { text: range, isGuess: true };
  const { dependencies, devDependencies } = manifestIn(project);
  const typed = { ...devDependencies, ...dependencies }[KIT] ?? range;
  if (!typed.startsWith('file:')) {
    const isVersion = !/[:/]/.test(typed);
    return { text: isVersion ? range : typed, isGuess: false };
  }
  const file = path.resolve(project, typed.slice('file:'.length));
  // The file or folder was removed after the installation.
  if (!existsSync(file)) return { text: range, isGuess: true };
  if (statSync(file).isDirectory()) return ofFolder(file);
  return { text: `file:${KIT}-${version}.tgz`, file, isGuess: false };
};
