/** How sources become scripts for plain `node`: those that a clone keeps, and those of the package. */
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { oldPaths } from './old-paths.mjs';

/** The folder of the kit: a clone, or an installed package. */
export const ROOT = path.resolve(fileURLToPath(new URL('../..', import.meta.url)));

/** The name of the script that runs a file; the file is named from the root. */
export const programOf = (/** @type {string} */ file) =>
  file.replace(/\.ts$/, '').replaceAll(/[^\w-]+/g, '.');

/** Packages with native code or files of their own beside them, or guarded from inside, stay where they are. */
const EXTERNAL = [
  '@chainsafe/*',
  '@fails-components/webtransport',
  '@opentelemetry/*',
  'classic-level',
  'esbuild',
  'open',
  'prettier',
  'tsx',
  'typescript',
  'vitest',
];

/**
 * A module knows its own place, and still does in a script elsewhere: it asks `$place` of the banner.
 *
 * @type {import('esbuild').Plugin}
 */
const ownPlaces = {
  name: 'own places',
  setup(build) {
    build.onLoad({ filter: /[/\\](labs|reference|test)[/\\].*\.m?[jt]s$/ }, async (args) => {
      const text = await readFile(args.path, 'utf8');
      if (!text.includes('import.meta.')) return undefined;
      const url = `$place(${JSON.stringify(path.relative(ROOT, args.path).replaceAll('\\', '/'))})`;
      // A pattern that does not match itself: this file is part of programs that build others.
      const contents = text.replaceAll(/\bimport\.meta\.url\b/g, () => url);
      return { contents, loader: args.path.endsWith('.ts') ? 'ts' : 'js' };
    });
  },
};

/** Packages that are one function, each with the module that takes its place and loads it at the first need. */
const AT_FIRST_CALL = new Map([
  [
    'string-width',
    `export default (text, options) =>
      /^[ -~]*$/.test(text) ? text.length : require('string-width').default(text, options);`,
  ],
  ['wrap-ansi', `export default (...given) => require('wrap-ansi').default(...given);`],
]);

/**
 * These packages build tables of Unicode when they are loaded: 40 ms of every start, and most commands print only ASCII.
 *
 * @type {import('esbuild').Plugin}
 */
const atFirstCall = {
  name: 'at first call',
  setup(build) {
    // Only esbuild can give `require` a module of ECMAScript on every version of Node.js.
    if (build.initialOptions.packages === 'external') return;
    const namespace = 'at-first-call';
    const filter = new RegExp(`^(${[...AT_FIRST_CALL.keys()].join('|')})$`);
    build.onResolve({ filter }, ({ path: name, kind }) =>
      kind === 'import-statement' ? { path: name, namespace } : undefined,
    );
    build.onLoad({ filter, namespace }, ({ path: name }) => ({
      contents: AT_FIRST_CALL.get(name) ?? '',
      resolveDir: ROOT,
    }));
  },
};

/**
 * Loads the compiler with `require`. For `import`, Node.js first searches its 9 MB for the names of the exports, which
 * takes twice as long as loading it.
 *
 * @type {import('esbuild').Plugin}
 */
const requiredCompiler = {
  name: 'required compiler',
  setup(build) {
    const [filter, namespace] = [/^typescript$/, 'required'];
    build.onResolve({ filter }, ({ path: name, kind }) =>
      kind === 'import-statement' ? { path: name, namespace } : undefined,
    );
    build.onLoad({ filter, namespace }, () => ({
      contents: "module.exports = require('typescript');",
    }));
  },
};

/**
 * The first lines of each script. Packages written for `require` find it there.
 *
 * @param {string} toRoot
 */
const bannerOf = (toRoot) => `
import { createRequire as $create } from 'node:module';
import { resolve as $resolve } from 'node:path';
import { pathToFileURL as $url } from 'node:url';
const $place = (file) => $url($resolve(import.meta.dirname, ${JSON.stringify(toRoot)}, file)).href;
const require = $create($place('package.json'));`;

/**
 * The options of esbuild for every script. A module that is loaded by `import()` becomes a file next to the script.
 *
 * @param {string} outdir where the scripts will lie
 * @param {string} toRoot the way from there to the root
 */
export const scriptOptions = (outdir, toRoot) =>
  /** @type {const} @satisfies {import('esbuild').BuildOptions} */ ({
    absWorkingDir: ROOT,
    outdir,
    outExtension: { '.js': '.mjs' },
    bundle: true,
    splitting: true,
    write: false,
    metafile: true,
    // An error names the file and line that a person wrote.
    sourcemap: 'linked',
    sourcesContent: false,
    format: 'esm',
    platform: 'node',
    target: 'node20',
    charset: 'utf8',
    legalComments: 'none',
    logLevel: 'silent',
    external: EXTERNAL,
    // V8 builds the tables of such a literal when it reads the script; `new RegExp` waits until it is called.
    supported: { 'regexp-set-notation': false },
    plugins: [ownPlaces, atFirstCall, requiredCompiler, oldPaths(ROOT)],
    banner: { js: bannerOf(toRoot) },
  });
