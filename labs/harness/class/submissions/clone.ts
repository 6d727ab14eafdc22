/**
 * Runs git on a clone that a student has handed in, and that cannot be trusted.
 *
 * The settings of a clone can name programs that git starts. So git never opens it as a repository. Git works in an
 * empty repository of ours, with settings that we write and a copy of the clone's references, and only reads the
 * clone's objects.
 */
import { execFile } from 'node:child_process';
import { existsSync, lstatSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { printable } from '#reference/terminal/text.ts';
import { quota, reasonOf } from './contents.ts';
import { folderEntries } from './folder.ts';

export interface Clone {
  /** The hash function that names its objects. */
  readonly algorithm: 'sha1' | 'sha256';
  /** Runs git with these arguments, and returns its output. @throws Error with git's own reason. */
  ask(...words: readonly string[]): Promise<Buffer>;
  /**
   * Reads a file. If it is longer than `bytesMax`, only `bytesMax + 1` bytes are returned.
   *
   * @throws Error with git's own reason.
   */
  read(blob: string, bytesMax: number): Promise<Buffer>;
}

const OUTPUT_BYTES_MAX = 64 * 1_048_576;
const REFERENCE_FILES_MAX = 10_000;
const REFERENCE_BYTES_MAX = 64 * 1_048_576;
const REASON_CHARACTERS_MAX = 200;
const TIME_MAX_MS = 30_000;

/** Whether a path is a folder. A symbolic link is not followed. */
const isFolder = (place: string): boolean => existsSync(place) && lstatSync(place).isDirectory();

/** Whether a path is a folder with its own git history. */
export const isClone = (place: string): boolean => isFolder(path.join(place, '.git'));

/** Reads a file. Returns undefined for anything but a regular file of a sensible size, such as a link or a device. */
const bytesIn = (place: string): Buffer | undefined => {
  const found = lstatSync(place, { throwIfNoEntry: false });
  return found?.isFile() && found.size <= REFERENCE_BYTES_MAX ? readFileSync(place) : undefined;
};

/** Git keeps references as files, packed into one file, or in the format reftable. All three are copied. */
const copyReferences = (from: string, to: string): void => {
  const files = quota(REFERENCE_FILES_MAX, 'files of references', 'the clone');
  const size = quota(REFERENCE_BYTES_MAX, 'bytes of references', 'the clone');
  const below = ['refs', 'reftable']
    .filter((name) => isFolder(path.join(from, name)))
    .flatMap((name) => folderEntries(path.join(from, name), files, `${name}/`));
  for (const name of ['HEAD', 'packed-refs', ...below.map((entry) => entry.path)]) {
    const bytes = bytesIn(path.join(from, name));
    if (!bytes) continue;
    size.use(bytes.length);
    // This list names the files that git opens, so a path in it could lead anywhere.
    if (name === 'reftable/tables.list' && /[/\\]/.test(bytes.toString()))
      throw new Error('its list of references names files in other folders');
    mkdirSync(path.dirname(path.join(to, name)), { recursive: true });
    writeFileSync(path.join(to, name), bytes);
  }
};

/** Older versions of git refuse an extension that they do not know, so only those that are needed are named. */
const configOf = (algorithm: Clone['algorithm'], isReftable: boolean): string =>
  [
    '[core]',
    'repositoryFormatVersion = 1',
    'bare = true',
    'quotePath = false',
    // The commit graph is a cache among the objects, and need not agree with them.
    'commitGraph = false',
    '[extensions]',
    ...(algorithm === 'sha1' ? [] : [`objectFormat = ${algorithm}`]),
    ...(isReftable ? ['refStorage = reftable'] : []),
    '',
  ].join('\n');

/** What Node.js throws if a program fails. */
interface Failure extends Error {
  readonly code?: string | number | null;
  readonly killed?: boolean;
  readonly stdout?: Buffer;
  readonly stderr?: Buffer;
}

/** Git's error message on one line, without the paths of this computer. */
const whyFailed = (error: Failure, folders: readonly string[]): string => {
  const { code, killed, stderr } = error;
  if (code === 'ENOENT') return 'git does not run here: install it from https://git-scm.com';
  if (killed && !code) return `git has not answered in ${TIME_MAX_MS / 1000} seconds`;
  let said = stderr?.toString() ?? '';
  for (const folder of folders)
    said = said.replaceAll(folder, '.git').replaceAll(folder.replaceAll('\\', '/'), '.git');
  const line = printable(said.replaceAll(/\s+/g, ' ').trim()).slice(0, REASON_CHARACTERS_MAX);
  const advice = /unknown repository extension/.test(line) ? ', so install a newer git' : '';
  return line === '' ? reasonOf(error) : `git says "${line}"${advice}`;
};

/**
 * @param empty a folder in which our own repository is created
 * @throws Error if the clone cannot be read safely.
 */
export const openClone = (clone: string, empty: string): Clone => {
  const git = path.join(clone, '.git');
  // That file names other folders with objects, and could lead anywhere.
  if (existsSync(path.join(git, 'objects', 'info', 'alternates')))
    throw new Error('it borrows objects from another folder, so clone it again without --shared');
  const settings = bytesIn(path.join(git, 'config'))?.toString() ?? '';
  const algorithm = /^\s*objectformat\s*=\s*sha256\s*$/im.test(settings) ? 'sha256' : 'sha1';
  for (const folder of ['refs', 'objects'])
    mkdirSync(path.join(empty, folder), { recursive: true });
  copyReferences(git, empty);
  const isReftable = existsSync(path.join(empty, 'reftable'));
  writeFileSync(path.join(empty, 'config'), configOf(algorithm, isReftable));
  const { PATH, SystemRoot } = process.env;
  const env = {
    PATH,
    SystemRoot,
    GIT_DIR: empty,
    GIT_OBJECT_DIRECTORY: path.join(git, 'objects'),
    GIT_NO_REPLACE_OBJECTS: '1',
    GIT_CONFIG_NOSYSTEM: '1',
    // There is no such file. Git for Windows cannot open the null device in its place.
    GIT_CONFIG_GLOBAL: path.join(empty, 'no-settings'),
  };
  const run = async (words: readonly string[], maxBuffer: number): Promise<Buffer> => {
    const options = { cwd: empty, env, timeout: TIME_MAX_MS, maxBuffer };
    return (await promisify(execFile)('git', words, { ...options, encoding: 'buffer' })).stdout;
  };
  const fail = (error: Failure): never => {
    throw new Error(whyFailed(error, [empty, git]), { cause: error });
  };
  return {
    algorithm,
    ask: (...words) => run(words, OUTPUT_BYTES_MAX).catch(fail),
    read: (blob, bytesMax) =>
      run(['cat-file', 'blob', blob], bytesMax + 1).catch((error: Failure) =>
        error.stdout?.length === bytesMax + 1 ? error.stdout : fail(error),
      ),
  };
};
