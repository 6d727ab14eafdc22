/**
 * Checks whether the development tools are installed that the type check, `diff` with the solution and `test` need. A
 * clone and a course folder have them as development dependencies. Another project may lack them.
 */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { ROOT } from '#start/built.mjs';
import { INCLUDE } from '#start/typed-in-clone.mjs';

/** Vite is a peer dependency of vitest, and Yarn installs it only if the project names it. */
const TOOLS = ['@types/node', 'prettier', 'typescript', 'vite', 'vitest'] as const;
export type Tool = (typeof TOOLS)[number];

/** The versions that this kit was tried with, as package.json names them. */
export const toolVersions = (): { readonly [name in Tool]: string } => {
  const { devDependencies } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as {
    readonly devDependencies: { readonly [name in Tool]: string };
  };
  const versionOf = (name: Tool) => [name, devDependencies[name]] as const;
  return Object.fromEntries(TOOLS.map(versionOf)) as { [name in Tool]: string };
};

/** Folders in which the kit finds packages, the nearest first. */
export const packageFolders = (root = ROOT): readonly string[] =>
  createRequire(join(root, 'package.json')).resolve.paths('a-package') ?? [];

/** What to type before these can be used; undefined if they are installed. */
export const missingTools = (tools: readonly Tool[], root = ROOT): string | undefined => {
  const folders = packageFolders(root);
  const missing = tools.filter(
    (name) => !folders.some((folder) => existsSync(join(folder, name, 'package.json'))),
  );
  if (missing.length === 0) return undefined;
  const versions = toolVersions();
  // Only the major version is named, because ^ is a special character in a Windows shell.
  const named = missing.map((name) => `${name}@${/\d+/.exec(versions[name])![0]}`);
  return `npm install --save-dev${INCLUDE} ${named.join(' ')}`;
};
