/**
 * The esbuild options and plugins that bundle the kit's sources into scripts for plain `node`, both for the cache of a
 * clone and for the npm package.
 */
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

/** The folder of the kit: a clone, or an installed package. */
export const ROOT = path.resolve(fileURLToPath(new URL('../..', import.meta.url)));

/** The name of the script that runs a file. `file` is relative to the root. */
export const programOf = (/** @type {string} */ file) =>
  file.replace(/\.ts$/, '').replaceAll(/[^\w-]+/g, '.');

/**
 * These packages are not bundled: they have native code, need files beside them, or the kit guards their internals
 * (WebTransport).
 */
const EXTERNAL = [
  '@chainsafe/*',
  '@fails-components/webtransport',
  '@opentelemetry/*',
  '@typescript/typescript6',
  'classic-level',
  'esbuild',
  'open',
  'prettier',
  'tsx',

  'vitest',
];

/**
 * Keeps a bundled module's URL pointing at its source file, by replacing it with a call of `$place` from the banner.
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
      // The pattern must not match its own text, because this file is bundled into programs that build others.
      const contents = text.replaceAll(/\bimport\.meta\.url\b/g, () => url);
      return { contents, loader: args.path.endsWith('.ts') ? 'ts' : 'js' };
    });
  },
};

/** Packages that export one function, each with a wrapper module that loads the package when it is first needed. */
const AT_FIRST_CALL = new Map([
  [
    'string-width',
    `export default (text, options) =>
      /^[ -~]*$/.test(text) ? text.length : require('string-width').default(text, options);`,
  ],
  ['wrap-ansi', `export default (...given) => require('wrap-ansi').default(...given);`],
]);

/**
 * Loads the packages of `AT_FIRST_CALL` lazily. They build Unicode tables when they are loaded, which would cost 40 ms
 * at every start, and most commands print only ASCII.
 *
 * @type {import('esbuild').Plugin}
 */
const atFirstCall = {
  name: 'at first call',
  setup(build) {
    // The wrappers `require` an ES module. That works on every version of Node.js only if esbuild bundles the package.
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
    const [filter, namespace] = [/^@typescript\/typescript6$/, 'required'];
    build.onResolve({ filter }, ({ path: name, kind }) =>
      kind === 'import-statement' ? { path: name, namespace } : undefined,
    );
    build.onLoad({ filter, namespace }, () => ({
      contents: "module.exports = require('@typescript/typescript6');",
    }));
  },
};

/**
 * The first lines of each script. They define `$place`, and `require` for CommonJS packages.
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
 * @param {string} outdir the folder of the scripts
 * @param {string} toRoot the relative path from there to the root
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
    // With source maps, an error names the file and line of the source.
    sourcemap: 'linked',
    sourcesContent: false,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    charset: 'utf8',
    legalComments: 'none',
    logLevel: 'silent',
    external: EXTERNAL,
    // V8 builds the tables of a regular expression with the flag `v` when it parses the literal. A call of `new RegExp`
    // delays that work until it runs.
    supported: { 'regexp-set-notation': false },
    plugins: [ownPlaces, atFirstCall, requiredCompiler],
    banner: { js: bannerOf(toRoot) },
  });
