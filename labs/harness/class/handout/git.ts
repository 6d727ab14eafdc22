/**
 * Runs git for `npm run grade handout`, in a way that works with any configuration of the teacher, and also from inside
 * a git hook.
 */
import { spawnSync } from 'node:child_process';
import { Fault } from '#contracts/faults.ts';

/**
 * The environment without git's variables. Inside a git hook, they name the hook's repository, which is not the one
 * that is meant here.
 */
const environment = (): NodeJS.ProcessEnv =>
  Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('GIT_')));

const run = (folder: string, words: readonly string[]) => {
  const { error, status, stdout, stderr } = spawnSync('git', words, {
    cwd: folder,
    encoding: 'utf8',
    env: environment(),
    maxBuffer: 2 ** 26,
  });
  if (error) {
    throw new Fault('environment', 'git does not run here: install it from https://git-scm.com');
  }
  return { status, stdout, stderr };
};

/** Runs git, and returns its output. Throws Fault `environment` with git's own reason if it fails. */
export const git = (folder: string, ...words: readonly string[]): string => {
  const { status, stdout, stderr } = run(folder, words);
  if (status !== 0) throw new Fault('environment', `git ${words[0]}: ${stderr.trim()}`);
  return stdout;
};

/** Runs git, and returns its output without the last line end, or undefined if it fails. */
export const asked = (folder: string, ...words: readonly string[]): string | undefined => {
  const { status, stdout } = run(folder, words);
  return status === 0 ? stdout.trimEnd() : undefined;
};

/** The paths that `git ls-files` prints for these arguments. The list is empty outside a repository. */
export const listed = (folder: string, ...words: readonly string[]): readonly string[] => {
  const { status, stdout } = run(folder, ['ls-files', '-z', ...words]);
  return status === 0 ? stdout.split('\0').filter((path) => path !== '') : [];
};

/** Joins paths for a git command that a person will type, with quotes where they are needed. */
export const typedPaths = (paths: readonly string[]): string =>
  [...new Set(paths)].map((path) => (/^[\w./-]+$/.test(path) ? path : `"${path}"`)).join(' ');

/** Commits a tree as the teacher, without hooks or a signature, and returns the hash. It moves no branch. */
export const commitTree = (
  folder: string,
  tree: string,
  message: string,
  parent?: string,
): string => {
  const name = asked(folder, 'config', 'user.name') || 'Murmuration';
  const email = asked(folder, 'config', 'user.email') || 'murmuration@localhost';
  const author = ['-c', `user.name=${name}`, '-c', `user.email=${email}`];
  const parents = parent === undefined ? [] : ['-p', parent];
  return git(
    folder,
    ...author,
    'commit-tree',
    '--no-gpg-sign',
    ...parents,
    '-m',
    message,
    tree,
  ).trim();
};

/**
 * Makes a repository of that folder, with one commit of everything in it, on the branch `main`.
 *
 * @param objectFormat `sha1` or `sha256`. Without it, git takes its default.
 */
export const commitAll = (folder: string, message: string, objectFormat?: string): void => {
  const format = objectFormat === undefined ? [] : [`--object-format=${objectFormat}`];
  // Students may get this folder as a zip file, and git before 2.45 cannot open a repository with reftable.
  git(folder, '-c', 'init.defaultRefFormat=files', 'init', '--quiet', '--template=', ...format);
  git(folder, 'symbolic-ref', 'HEAD', 'refs/heads/main');
  // Files that are ignored on this computer belong to the kit all the same.
  git(folder, 'add', '--all', '--force');
  git(folder, 'update-ref', 'HEAD', commitTree(folder, git(folder, 'write-tree').trim(), message));
};
