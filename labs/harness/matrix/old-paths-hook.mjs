/**
 * A Node.js module hook that redirects relative imports of moved files to their new paths. `npm run matrix` needs it,
 * because it loads labs without a bundler.
 */
import { fileURLToPath, pathToFileURL } from 'node:url';
import { ROOT } from '#start/bundle.mjs';
import { movedTo } from '#start/old-paths.mjs';

/** @type {import('node:module').ResolveHookSync} */
export const resolve = (name, context, next) => {
  const isRelative = name.startsWith('../') && context.parentURL?.startsWith('file:');
  const file = isRelative && movedTo(ROOT, fileURLToPath(new URL(name, context.parentURL)));
  return next(file ? pathToFileURL(file).href : name, context);
};
