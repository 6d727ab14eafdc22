/**
 * The esbuild options and plugins that bundle the kit's sources into scripts for plain `node`, for the grader's child
 * process and for the npm package.
 */
import { subscribe } from 'node:diagnostics_channel';
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

/** The folder of the kit: a clone, or an installed package. */
export const ROOT = path.resolve(fileURLToPath(new URL('../..', import.meta.url)));

/** The name of the script that runs a file. `file` is relative to the root. */
export const programOf = (/** @type {string} */ file) =>
  file.replace(/\.ts$/, '').replaceAll(/[^\w-]+/g, '.');

/** The packages of a real node that have native code, or need files beside them. The stories of grafts lead to them. */
const EXTERNAL = [
  '@chainsafe/*',
  '@fails-components/webtransport',
  '@opentelemetry/*',
  'classic-level',
  'esbuild',
  'open',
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
    plugins: [ownPlaces],
    banner: { js: bannerOf(toRoot) },
  });

/** @type {typeof import('esbuild') | undefined} */
let esbuild;

/**
 * Loads esbuild, whose process is killed when this one exits. `import` would take 25 ms longer than `require`.
 *
 * That process sends a ping each second. If its input closes while a ping is unanswered, it prints "fatal error: all
 * goroutines are asleep" to the user's terminal. esbuild's own `stop` closes the input before it sends a signal, so it
 * does not prevent that. esbuild does not expose its process, so this watches it being spawned.
 *
 * @returns {typeof import('esbuild')}
 */
export const loadEsbuild = () => {
  if (esbuild) return esbuild;
  subscribe('child_process', (message) => {
    const child = /** @type {{ process: import('node:child_process').ChildProcess }} */ (message)
      .process;
    const kill = () => void child.kill('SIGKILL');
    child.once('spawn', () => {
      if (!child.spawnargs.includes('--ping')) return;
      process.once('exit', kill);
      child.once('exit', () => process.off('exit', kill));
    });
  });
  return (esbuild = createRequire(import.meta.url)('esbuild'));
};
