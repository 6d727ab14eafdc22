/**
 * Bundles the programs of the kit into scripts for plain `node`, and caches them under `.state/built/`.
 *
 * Started file by file through a loader, a command costs a second of processor time (`npm run node help`: 1.1 s). As a
 * script it costs 0.2 s, of which Node.js takes 0.09 s. A module that is imported lazily stays a separate file beside
 * the script. A manifest lists the sources of a program, with their sizes and modification times. The program is
 * rebuilt as soon as one of them differs. Concurrent builds do not conflict: each writes its own folder, and the
 * manifest names one of them.
 *
 * The project may be moved, or copied with its modification times. So the cache uses only relative paths.
 */
import { randomUUID } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import { discardFolder, renameSync } from './busy-files.mjs';
import { programOf, ROOT, scriptOptions } from './bundle.mjs';
import { endEsbuildAtExit } from './end-esbuild.mjs';
import { fallbackFolder } from './fallback-folder.mjs';

export { ROOT };

/** The folder with the user's own work. The kit stores its state in `.state` there. */
export const COURSE = ROOT;

/** Holds a folder for each lab, with the learner's files. */
export const MINE = path.join(ROOT, 'labs', 'mine');

/** Files that decide how the others are built. */
const ALWAYS = ['package.json', 'package-lock.json', 'reference/start/bundle.mjs'];

/** @param {string} file relative to the root */
const signatureOf = (file) => {
  const { size, mtimeMs } = statSync(path.join(ROOT, file));
  return `${size} ${mtimeMs}`;
};

/** If a file changed during a build, or up to this long before it, the build may have its old or its new version. */
const MARGIN_MS = 50;

/**
 * The size and modification time of a source of a build; '' if the file may have changed during the build.
 *
 * @param {string} file
 * @param {number} startedMs
 */
const signatureSince = (file, startedMs) =>
  statSync(path.join(ROOT, file)).mtimeMs < startedMs - MARGIN_MS ? signatureOf(file) : '';

/**
 * The manifest of a cached program: the name of its folder, the relative path from there to the project's root, and its
 * sources.
 *
 * @typedef {{
 *   readonly folder: string,
 *   readonly toRoot: string,
 *   readonly files: { readonly [file: string]: string },
 * }} Manifest
 */

const SCRIPT = 'program.mjs';

/** Matches the inputs of a build that are generated text, not files. */
const NO_FILE = /^(?:<program>$|at-first-call:|required:)/;

/**
 * The relative path from a script in that folder to the project's root. Symbolic links are resolved, because Node.js
 * gives a script its real path.
 *
 * @param {string} folder
 */
const wayToRoot = (folder) => path.relative(realpathSync(folder), ROOT);

/**
 * The cached script, if no source has changed since its build. It is synchronous, because most starts need nothing
 * else.
 *
 * @param {string} folder
 * @param {string} name
 */
const kept = (folder, name) => {
  try {
    const text = readFileSync(path.join(folder, `${name}.json`), 'utf8');
    const { folder: latest, toRoot, files } = /** @type {Manifest} */ (JSON.parse(text));
    const outdir = path.join(folder, latest);
    const file = path.join(outdir, SCRIPT);
    const isCurrent =
      toRoot === wayToRoot(outdir) &&
      Object.entries(files).every(([source, signature]) => signatureOf(source) === signature);
    return isCurrent && existsSync(file) ? file : undefined;
  } catch {
    return undefined;
  }
};

/**
 * @param {string} contents a module that starts the program
 * @param {string} outdir the folder of the script
 * @param {string} toRoot the relative path from there to the root
 */
const build = async (contents, outdir, toRoot) => {
  const startedMs = Date.now();
  endEsbuildAtExit();
  const esbuild = await import('esbuild');
  const { outputFiles, metafile } = await esbuild.build({
    ...scriptOptions(outdir, toRoot),
    stdin: { contents, resolveDir: ROOT, sourcefile: '<program>', loader: 'ts' },
    entryNames: path.parse(SCRIPT).name,
  });
  const inputs = Object.keys(metafile.inputs).filter((file) => !NO_FILE.test(file));
  const files = [...new Set([...ALWAYS, ...inputs])];
  return {
    outputs: outputFiles,
    files: Object.fromEntries(files.map((file) => [file, signatureSince(file, startedMs)])),
  };
};

/** How long an old build is kept. A process that was started from it may still load a part of it, or start it again. */
const SPARED_MS = 86_400_000;
/** The most builds of one program that are kept, apart from very recent ones. */
const SPARED_MAX = 8;
/** A build that is younger than this is kept, because another process may still be writing it. */
const RECENT_MS = 60_000;

/**
 * Removes the replaced builds of a program that are too old or too many.
 *
 * @param {string} folder
 * @param {string} name of the program
 */
const tidy = (folder, name) => {
  const isBuild = new RegExp(`^${name.replaceAll('.', '\\.')}\\.[0-9a-f-]{36}$`);
  const builds = readdirSync(folder)
    .filter((each) => isBuild.test(each))
    .map((each) => ({ place: path.join(folder, each), mtimeMs: mtimeOf(path.join(folder, each)) }))
    .sort((left, right) => right.mtimeMs - left.mtimeMs);
  for (const [index, { place, mtimeMs }] of builds.entries()) {
    const ageMs = Date.now() - mtimeMs;
    const isSpared = ageMs < RECENT_MS || (index < SPARED_MAX && ageMs < SPARED_MS);
    if (index > 0 && !isSpared) discardFolder(place);
  }
};

/**
 * The modification time of a build; 0 if another process has removed it meanwhile.
 *
 * @param {string} place
 */
const mtimeOf = (place) => statSync(place, { throwIfNoEntry: false })?.mtimeMs ?? 0;

/**
 * The file of a program in that folder, built anew if anything in it has changed.
 *
 * @param {string} name
 * @param {string} contents
 * @param {string} folder
 */
const builtIn = async (name, contents, folder) => {
  const found = kept(folder, name);
  if (found !== undefined) return found;
  const latest = `${name}.${randomUUID()}`;
  const outdir = path.join(folder, latest);
  // The folder is made first, so that an unwritable location is noticed before the work is done.
  mkdirSync(outdir, { recursive: true });
  const toRoot = wayToRoot(outdir);
  try {
    const { outputs, files } = await build(contents, outdir, toRoot);
    for (const { path: file, contents: bytes } of outputs) writeFileSync(file, bytes);
    // Another process may be reading the manifest, so it is replaced by an atomic rename.
    const fresh = path.join(outdir, 'manifest.json');
    writeFileSync(fresh, JSON.stringify({ folder: latest, toRoot, files }));
    renameSync(fresh, path.join(folder, `${name}.json`));
  } catch (error) {
    // The failed build is removed, so that each start does not fill a full disk further.
    discardFolder(outdir);
    throw error;
  }
  tidy(folder, name);
  return path.join(outdir, SCRIPT);
};

/**
 * The error codes which mean that a script cannot be stored. Any other is a defect. On a read-only disk, `mkdir` fails
 * with ENOENT.
 */
const UNKEPT = /^(?:EACCES|EPERM|EROFS|ENOENT|ENOSPC|EDQUOT|ENOTDIR|EEXIST)$/;

/** @param {unknown} error */
const isUnkept = (error) => UNKEPT.test(/** @type {NodeJS.ErrnoException} */ (error).code ?? '');

/**
 * The file of a program, built anew if anything in it has changed.
 *
 * @param {string} name of the program
 * @param {string} contents a module that starts the program; it imports from the project's root
 * @param {string} [folder] where it is kept; by default in the kit, or among temporary files if that is not possible
 * @returns {Promise<string>} an absolute path
 * @throws {Error} if it cannot be built: the kit is at fault; with a `code` if it cannot be kept
 */
export const built = async (name, contents, folder) => {
  try {
    return await builtIn(name, contents, folder ?? path.join(ROOT, '.state', 'built'));
  } catch (error) {
    const fallback = folder === undefined && isUnkept(error) ? fallbackFolder(ROOT) : undefined;
    if (fallback === undefined) throw error;
    return builtIn(name, contents, fallback);
  }
};

/**
 * The arguments with which `node` runs a file of the project: its script, or the loader and the file itself if no
 * script can be stored.
 *
 * @param {string} file relative to the root; importing it starts its work
 * @param {string} [folder] where scripts are kept
 * @returns {Promise<readonly [...flags: string[], script: string]>}
 */
export const wordsToRun = async (file, folder) => {
  try {
    return [
      '--enable-source-maps',
      await built(programOf(file), `export * from './${file}';`, folder),
    ];
  } catch (error) {
    if (!isUnkept(error)) throw error;
    return ['--import', import.meta.resolve('tsx'), path.join(ROOT, file)];
  }
};
