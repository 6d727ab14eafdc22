/**
 * The time of the last commit in a stranger's clone.
 *
 * The settings of a clone can name programs that git starts. So git never sees them: it works in an empty repository of
 * ours, and only reads the objects of the clone.
 */
import { execFile } from 'node:child_process';
import { existsSync, lstatSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { devNull } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';

const REF_BYTES_MAX = 1_048_576;
const TIME_MAX_MS = 10_000;
const HASH = /^[0-9a-f]{40}$/;

/** A text of the clone; undefined for what is no file of a sensible size, such as a link or a device. */
const textIn = (place: string): string | undefined => {
  const found = lstatSync(place, { throwIfNoEntry: false });
  if (!found?.isFile() || found.size > REF_BYTES_MAX) return undefined;
  return readFileSync(place, 'utf8').trim();
};

/** The hash of the commit that is checked out. */
const headOf = (git: string): string | undefined => {
  const head = textIn(path.join(git, 'HEAD')) ?? '';
  if (HASH.test(head)) return head;
  const ref = /^ref: (refs\/heads\/[^\s:\\]+)$/.exec(head)?.[1];
  if (ref === undefined || ref.split('/').includes('..')) return undefined;
  const packed = (textIn(path.join(git, 'packed-refs')) ?? '').split('\n');
  const hash =
    textIn(path.join(git, ref)) ?? packed.find((line) => line.endsWith(` ${ref}`))?.split(' ')[0];
  return hash !== undefined && HASH.test(hash) ? hash : undefined;
};

/** Whether a place is a folder with a history of its own. */
export const isClone = (place: string): boolean => {
  const git = path.join(place, '.git');
  return existsSync(git) && lstatSync(git).isDirectory();
};

/**
 * ISO 8601, in UTC; undefined if there is no commit, or no git on this computer.
 *
 * @param empty a folder for the repository of ours, which is made there
 */
export const commitTime = async (clone: string, empty: string): Promise<string | undefined> => {
  const git = path.join(clone, '.git');
  const head = headOf(git);
  // That file names other folders with objects, and could lead anywhere.
  const isSpread = existsSync(path.join(git, 'objects', 'info', 'alternates'));
  if (head === undefined || isSpread) return undefined;
  for (const folder of ['refs', 'objects'])
    mkdirSync(path.join(empty, folder), { recursive: true });
  writeFileSync(path.join(empty, 'HEAD'), 'ref: refs/heads/main\n');
  const { PATH, SystemRoot } = process.env;
  const env = {
    PATH,
    SystemRoot,
    GIT_DIR: empty,
    GIT_OBJECT_DIRECTORY: path.join(git, 'objects'),
    GIT_CONFIG_NOSYSTEM: '1',
    GIT_CONFIG_GLOBAL: devNull,
  };
  const options = { cwd: empty, env, timeout: TIME_MAX_MS, maxBuffer: REF_BYTES_MAX };
  try {
    const { stdout } = await promisify(execFile)('git', ['cat-file', 'commit', head], options);
    const [, seconds] = /^committer .*> (\d{1,11}) [+-]\d{4}$/m.exec(stdout) ?? [];
    return seconds === undefined ? undefined : new Date(Number(seconds) * 1000).toISOString();
  } catch {
    return undefined;
  }
};
