/**
 * Bundles code that was written for Node.js into one script for a browser's Worker. Besides the workbench, the site's
 * playground uses it, so this file and the stand-ins need only the packages of the repository's root.
 *
 * Each file in `../stand-ins/` replaces a module of Node.js, and exports only the names that such scripts need. An
 * import of another module or name fails the build. A stand-in throws if it does not support an argument.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build, type Metafile, type Plugin } from 'esbuild';
import { BROWSERS } from '../../../reference/picture/document.ts';
import { ROOT } from '../../../reference/start/bundle.mjs';

const standIn = (name: string): string => join(import.meta.dirname, '../stand-ins', `${name}.ts`);

const STAND_INS = {
  'node:assert': standIn('assert'),
  'node:assert/strict': standIn('assert'),
  'node:buffer': standIn('buffer'),
  'node:crypto': standIn('crypto'),
  'node:fs': standIn('system'),
  'node:os': standIn('system'),
  'node:path': standIn('path'),
  'node:timers/promises': standIn('timers'),
  'node:util': standIn('util'),
  'node:v8': standIn('system'),
  'node:vm': standIn('system'),
  'node:zlib': standIn('zlib'),
};

/** A comment with the licence of each package in the script. The licences ask for it. */
const noticesOf = ({ outputs }: Metafile): string => {
  const folders = Object.values(outputs)
    .flatMap(({ inputs }) => Object.keys(inputs))
    .flatMap((file) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file) ?? []);
  const notices = [...new Set(folders)].sort().map((folder) => {
    const file = readdirSync(join(ROOT, folder)).find((name) => /^licen[cs]e/i.test(name));
    if (file === undefined) throw new Error(`${folder} has no licence file`);
    const name = folder.split('node_modules/').at(-1);
    return `/* With ${name}:\n\n${readFileSync(join(ROOT, folder, file), 'utf8')}*/\n`;
  });
  return notices.join('');
};

/** Gives esbuild the text of each of these modules, by its name. Their imports start at the root of the kit. */
const fromTexts = (modules: Readonly<Record<string, string>>): Plugin => ({
  name: 'texts',
  setup({ onResolve, onLoad }) {
    for (const [name, contents] of Object.entries(modules)) {
      const filter = new RegExp(`^${name}$`);
      onResolve({ filter }, () => ({ path: name, namespace: 'text' }));
      onLoad({ filter, namespace: 'text' }, () => ({ contents, resolveDir: ROOT }));
    }
  },
});

/**
 * Bundles `entry` into a classic script. A page starts it from a Blob, because a page that is opened as a file cannot
 * start a worker from a file.
 *
 * The entry may use `await` at its top level. If it throws, the Worker gets an `error` event.
 *
 * @param alias Further names that the entry imports, each with the path of its file.
 * @param options With `keepsNames`, classes and error messages have the same names as in Node.js. `modules` has
 * further names that the entry imports, each with its text.
 * @throws Error if the entry has exports, or needs a part of Node.js that has no stand-in.
 */
export const workerScript = async (
  entry: string,
  alias: Readonly<Record<string, string>> = {},
  { keepsNames = false, modules = {} } = {},
): Promise<string> => {
  const { outputFiles, metafile } = await build({
    entryPoints: [entry],
    absWorkingDir: ROOT,
    alias: { ...STAND_INS, ...alias },
    // A file that uses the global `Buffer` gets the export of this name.
    inject: [standIn('buffer')],
    plugins: [fromTexts(modules)],
    bundle: true,
    write: false,
    metafile: true,
    minify: !keepsNames,
    minifyWhitespace: true,
    // Only this format allows `await` at the top level.
    format: 'esm',
    platform: 'browser',
    target: BROWSERS,
    legalComments: 'none',
    logLevel: 'silent',
  });
  if (Object.values(metafile.outputs).some(({ exports }) => exports.length > 0)) {
    throw new Error(`${entry} has exports, which a classic script cannot have`);
  }
  const code = outputFiles[0]!.text;
  return `${noticesOf(metafile)}(async()=>{"use strict";${code}})().catch(reportError);\n`;
};
