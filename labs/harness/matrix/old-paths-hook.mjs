/** A module hook of Node.js. The matrix loads labs without a bundler, and this lets it follow old relative imports. */
import { fileURLToPath, pathToFileURL } from 'node:url';
import { ROOT } from '#start/bundle.mjs';
import { movedTo } from '#start/old-paths.mjs';

/** @type {import('node:module').ResolveHook} */
export const resolve = (name, context, next) => {
  const isRelative = name.startsWith('../') && context.parentURL?.startsWith('file:');
  const file = isRelative && movedTo(ROOT, fileURLToPath(new URL(name, context.parentURL)));
  return next(file ? pathToFileURL(file).href : name, context);
};
