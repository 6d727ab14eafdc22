/** Where npm finds this kit, as the package.json of a project names it. */
import { existsSync, statSync } from 'node:fs';
import path from 'node:path';
import { ROOT } from '#start/built.mjs';
import { KIT, manifestIn } from '../context/manifest.ts';

export interface Address {
  /** A file, a folder, a repository or a range of versions. */
  readonly text: string;
  /** The packed kit, as a whole path. A project that is to use it has a copy, and `text` names that. */
  readonly file?: string;
  /** Nothing tells where the kit came from, so npm looks for it in its registry. */
  readonly isGuess: boolean;
}

/** A folder is found from everywhere by its whole path. */
const ofFolder = (folder: string): Address => ({
  text: `file:${folder.replaceAll('\\', '/')}`,
  isGuess: false,
});

/** The address from which the kit in that folder was installed. A version from the registry becomes a range. */
export const addressOf = (root = ROOT): Address => {
  const packages = path.dirname(root);
  // A link leads to a folder of the kit.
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
  // Somebody has removed it after the installation.
  if (!existsSync(file)) return { text: range, isGuess: true };
  if (statSync(file).isDirectory()) return ofFolder(file);
  return { text: `file:${KIT}-${version}.tgz`, file, isGuess: false };
};
