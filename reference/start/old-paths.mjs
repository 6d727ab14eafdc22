/**
 * Resolves the old paths of files that have moved since a release. package.json lists these paths, so imports with `#`
 * find them. This file does the same for the relative imports and the catalogue rows of labs that teachers wrote.
 */
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';

/**
 * Where a file is now; undefined if it has not moved, or never was there.
 *
 * @param {string} root the folder of the kit
 * @param {string} file an absolute path
 * @returns {string | undefined}
 */
export const movedTo = (root, file) => {
  if (existsSync(file)) return undefined;
  const name = `#${path.relative(root, file).replaceAll('\\', '/')}`;
  try {
    return createRequire(path.join(root, 'package.json')).resolve(name);
  } catch {
    return undefined;
  }
};

/**
 * Lets the bundler follow relative imports of moved files.
 *
 * @param {string} root
 * @returns {import('esbuild').Plugin}
 */
export const oldPaths = (root) => ({
  name: 'old paths',
  setup(build) {
    build.onResolve({ filter: /^\.\.\/.*\/.*\.ts$/ }, ({ path: name, resolveDir }) => {
      const file = movedTo(root, path.resolve(resolveDir, name));
      return file === undefined ? undefined : { path: file };
    });
  },
});
