/**
 * Where a clone has its programs, and the two caches that make them start fast.
 *
 * Node.js runs the sources, and its compile cache stores them without their types. Only the grader's child process is
 * bundled, because its sandbox may read no other folder than that of its script. The first line of such a script lists
 * its sources, with their sizes and modification times, and it is rebuilt as soon as one of them differs. The project
 * may be moved, or copied with its modification times, so the list has relative paths.
 */
import { createHash, randomUUID } from 'node:crypto';
import {
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { constants, enableCompileCache } from 'node:module';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { loadEsbuild, ROOT, scriptOptions } from './bundle.mjs';
import { removeFile, renameSync } from './busy-files.mjs';

export { ROOT };

/** The folder with the user's own work. The kit stores its state in `.state` there. */
export const COURSE = ROOT;

/** Holds a folder for each lab, with the learner's files. */
export const MINE = path.join(ROOT, 'labs', 'mine');

/**
 * The arguments with which `node` runs a file of the kit.
 *
 * @param {string} file relative to the root
 * @returns {readonly [...flags: string[], script: string]}
 */
export const wordsToRun = (file) => [path.join(ROOT, file)];

/**
 * Makes a folder for the caches of a kit that is not written to: a package, a clone that a teacher shares, or one on a
 * read-only disk. It is in the temporary directory, and there is one for each user and kit.
 *
 * @param {string} root of the kit
 * @returns {string | undefined} undefined if there can be none that is safe
 */
export const fallbackFolder = (root) => {
  try {
    const user = process.getuid?.() ?? '';
    const name = createHash('sha256').update(`${user} ${root}`).digest('hex').slice(0, 16);
    const folder = path.join(tmpdir(), `murmuration-built-${name}`);
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    // Every user may write to the temporary directory, and scripts that somebody else has put there must not be run.
    const found = lstatSync(folder);
    const isOwn = user === '' || (found.uid === user && (found.mode & 0o77) === 0);
    if (!isOwn || !found.isDirectory()) return undefined;
    // Scripts look for packages in the folders above them.
    const packages = path.join(folder, 'node_modules');
    if (!lstatSync(packages, { throwIfNoEntry: false })) {
      symlinkSync(path.join(root, 'node_modules'), packages, 'junction');
    }
    return folder;
  } catch {
    return undefined;
  }
};

/**
 * Turns on the compile cache, for this process and for those that inherit its environment. The default folder of
 * Node.js is not used, because another user may have made it, and Node.js runs what it finds there.
 *
 * @param {string} [folder] without it, or if it cannot be written, the cache is in the fallback folder
 */
export const cacheCompiledCode = (folder) => {
  const { ENABLED, FAILED } = constants.compileCacheStatus;
  /** @param {string | undefined} directory */
  const enable = (directory) => {
    const status = directory === undefined ? FAILED : enableCompileCache(directory).status;
    if (status === ENABLED) process.env['NODE_COMPILE_CACHE'] = directory;
    return status !== FAILED;
  };
  if (!enable(folder)) enable(fallbackFolder(ROOT));
};

const SCRIPT = 'program.mjs';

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
 * The first line of a script, after `//`: the relative path from its folder to the root, and its sources.
 *
 * @typedef {{ readonly toRoot: string, readonly files: { readonly [file: string]: string } }} Manifest
 */

/**
 * Whether a script exists, and no source has changed since its build.
 *
 * @param {string} script
 * @param {string} toRoot
 */
const isCurrent = (script, toRoot) => {
  try {
    const bytes = readFileSync(script);
    const line = bytes.toString('utf8', '//'.length, bytes.indexOf('\n'));
    const manifest = /** @type {Manifest} */ (JSON.parse(line));
    return (
      manifest.toRoot === toRoot &&
      Object.entries(manifest.files).every(([file, signature]) => signatureOf(file) === signature)
    );
  } catch {
    return false;
  }
};

/**
 * Writes a file by an atomic rename, because another process may be reading it.
 *
 * @param {string} file
 * @param {string} text
 */
const replaceFile = (file, text) => {
  const fresh = `${file}.${randomUUID()}.tmp`;
  try {
    writeFileSync(fresh, text);
    renameSync(fresh, file);
  } finally {
    removeFile(fresh);
  }
};

/** A file that was written up to this long before a build may belong to the build of another process. */
const CONCURRENT_MS = 60_000;

/**
 * Removes what earlier builds have left in a folder.
 *
 * @param {string} folder
 * @param {ReadonlyMap<string, string>} outputs of this build, by file name
 * @param {number} startedMs
 */
const removeLeftovers = (folder, outputs, startedMs) => {
  for (const name of readdirSync(folder).filter((each) => !outputs.has(each))) {
    const file = path.join(folder, name);
    const writtenMs = statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;
    if (writtenMs < startedMs - CONCURRENT_MS) removeFile(file);
  }
};

/**
 * @param {string} contents a module that starts the program
 * @param {string} outdir the folder of the script
 */
const builtIn = async (contents, outdir) => {
  // The folder is made first, so that an unwritable location is noticed before the work is done.
  mkdirSync(outdir, { recursive: true });
  const script = path.join(outdir, SCRIPT);
  // Node.js gives a script its real path.
  const toRoot = path.relative(realpathSync(outdir), ROOT);
  if (isCurrent(script, toRoot)) return script;

  const startedMs = Date.now();
  const { outputFiles, metafile } = await loadEsbuild().build({
    ...scriptOptions(outdir, toRoot),
    stdin: { contents, resolveDir: ROOT, sourcefile: '<program>', loader: 'ts' },
    entryNames: path.parse(SCRIPT).name,
  });
  const sources = [...ALWAYS, ...Object.keys(metafile.inputs)].filter(
    (file) => file !== '<program>',
  );
  const files = Object.fromEntries(sources.map((file) => [file, signatureSince(file, startedMs)]));
  const outputs = new Map(outputFiles.map(({ path: file, text }) => [path.basename(file), text]));
  // The other files have the hash of their content in their names. So the script comes last, and switches to them.
  for (const [name, text] of outputs)
    if (name !== SCRIPT) replaceFile(path.join(outdir, name), text);
  replaceFile(script, `//${JSON.stringify({ toRoot, files })}\n${outputs.get(SCRIPT)}`);
  removeLeftovers(outdir, outputs, startedMs);
  return script;
};

/**
 * The error codes which mean that a script cannot be stored. Any other is a defect. On a read-only disk, `mkdir` fails
 * with ENOENT.
 */
const UNKEPT = /^(?:EACCES|EPERM|EROFS|ENOENT|ENOSPC|EDQUOT|ENOTDIR|EEXIST)$/;

/**
 * The script of a program, built anew if anything in it has changed.
 *
 * @param {string} name of the program
 * @param {string} contents a module that starts the program; it imports from the project's root
 * @param {string} [folder] where it is kept; by default in the kit, or in the fallback folder if that is not possible
 * @returns {Promise<string>} an absolute path
 * @throws {Error} if it cannot be built: the kit is at fault; with a `code` if it cannot be kept
 */
export const built = async (name, contents, folder) => {
  try {
    return await builtIn(contents, path.join(folder ?? path.join(ROOT, '.state', 'built'), name));
  } catch (error) {
    const isUnkept = UNKEPT.test(/** @type {NodeJS.ErrnoException} */ (error).code ?? '');
    const fallback = folder === undefined && isUnkept ? fallbackFolder(ROOT) : undefined;
    if (fallback === undefined) throw error;
    return builtIn(contents, path.join(fallback, name));
  }
};
