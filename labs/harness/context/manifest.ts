/** Reads `package.json`: that of the kit, for its name and version, or that of a project. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { ROOT } from '#start/built.mjs';

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly dependencies?: { readonly [name: string]: string };
  readonly devDependencies?: { readonly [name: string]: string };
}

export const manifestIn = (folder: string): Manifest =>
  JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8')) as Manifest;

export const { name: KIT, version: VERSION } = manifestIn(ROOT);
