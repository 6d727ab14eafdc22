/**
 * Finds an earlier handout (the students' copy of the kit) in a folder, and updates it with a new commit. The teacher
 * may have solved labs in that folder. So the commit takes no file from there, and builds on no commit of the teacher's
 * own that students do not have already.
 */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Fault } from '#contracts/faults.ts';
import { quoted } from '#reference/terminal/quoted.ts';
import { CLASS_FILE, type ClassFile, parseClassFile } from '../../context/class-file.ts';
import { asked, commitAll, commitTree, git, listed, typedPaths } from './git.ts';
import { MINE } from './kit-files.ts';

const SUBJECT = 'The kit of the class ';
/** A folder that only a teacher's clone has. */
const OF_TEACHER = 'labs/harness/class/handout';

/** The message of each handout's commit. */
export const subjectOf = ({ class: name }: ClassFile): string => SUBJECT + name;

export interface Earlier {
  readonly folder: string;
  /** How the teacher starts git for this folder: `git -C ../icn-2027`. */
  readonly typedGit: string;
  readonly classFile: ClassFile;
  readonly branch: string;
  /** The commit to build on. */
  readonly head: string;
  /** The branch on the server, if the handout was pushed: `origin/main`. */
  readonly upstream: string | undefined;
}

export interface Update {
  /** The files that differ from the earlier handout. If there are none, no commit was made. */
  readonly changed: readonly string[];
  /** The changed files that somebody had edited in the earlier handout, and pushed. The update undoes these edits. */
  readonly undone: readonly string[];
  /** Uncommitted files and changes in the folder. Students do not get them. */
  readonly own: readonly string[];
}

const refusal = (reason: string): Fault =>
  new Fault('usage', `no handout was made, because ${reason}`);

const linesOf = (text = ''): string[] => text.split('\n').filter(Boolean);

const has = (folder: string, object: string): boolean =>
  asked(folder, 'cat-file', '-e', object) !== undefined;

const differing = (folder: string, ...commits: readonly string[]): readonly string[] =>
  git(folder, 'diff', '--name-only', '--no-renames', '-z', ...commits, '--')
    .split('\0')
    .filter(Boolean);

/**
 * The commits in a range, the newest first. An amended handout keeps its subject, but its commit time then differs from
 * its author time.
 */
const commitsIn = (folder: string, range: string) =>
  linesOf(git(folder, 'log', '--no-show-signature', '--format=%H %at %ct %s', range, '--')).map(
    (line) => {
      const [hash = '', authored, committed, ...words] = line.split(' ');
      const subject = words.join(' ');
      const isHandout =
        subject.startsWith(SUBJECT) && authored === committed && !has(folder, `${hash}:${MINE}`);
      return { hash, subject, isHandout };
    },
  );

/** Throws Fault `usage` if the next push would give students a commit or a lab of the teacher. */
const refuseOwnWork = ({ folder, typedGit, branch, head, upstream }: Earlier): void => {
  const unpushedIn = (tip: string) =>
    commitsIn(folder, upstream ? `${upstream}..${tip}` : tip).find(({ isHandout }) => !isHandout);
  const own = unpushedIn(head);
  if (own) {
    // Only the reflog has the original of an amended commit.
    const reflog = linesOf(asked(folder, 'rev-list', '--walk-reflogs', branch, '--'));
    const clean = [...reflog, ...linesOf(git(folder, 'rev-list', head))].find(
      (tip) => !unpushedIn(tip),
    );
    const advice = clean
      ? `To take back your commits and keep your files, type: ${typedGit} reset ${clean.slice(0, 10)}`
      : 'Clone the repository that students have, and name that folder';
    throw refusal(`students would also get your commit "${own.subject}". ${advice}`);
  }
  if (has(folder, `${head}:${MINE}`)) {
    throw refusal(
      `${upstream} has work in ${MINE}, which everybody who pulls from there can read. A commit that removes it leaves it in the history. It also deletes these files from each student who pulls, or gives them a conflict, so tell students to copy their ${MINE} first, and to put it back after the pull. Commit and push after you type: ${typedGit} rm -r --cached ${MINE}`,
    );
  }
};

/**
 * The branch that students pull. A remote that is another working folder does not count, because it is not a server and
 * may have commits of the teacher.
 */
const upstreamOf = (folder: string, branch: string): string | undefined => {
  const upstream = ['@{upstream}', `refs/remotes/origin/${branch}`]
    .map((name) => asked(folder, 'rev-parse', '--abbrev-ref', name))
    .find(Boolean);
  const address = upstream && asked(folder, 'remote', 'get-url', upstream.split('/')[0]!);
  if (!address) return undefined;
  const isFolder = existsSync(
    resolve(folder, address.replaceAll(/^file:\/\/|\/\.git$/g, ''), '.git'),
  );
  return isFolder ? undefined : upstream;
};

/**
 * The handout in a folder; undefined if it has none. Throws Fault `usage` if it cannot be updated.
 *
 * @param typed the folder's path as the teacher typed it
 * @param known the class in the teacher's clone
 */
export const earlierIn = (
  folder: string,
  typed: string,
  known: ClassFile | undefined,
): Earlier | undefined => {
  if (!existsSync(join(folder, '.git'))) return undefined;
  // A clone has nothing checked out if the server's default branch has another name than `main`.
  const tip = has(folder, 'HEAD') ? 'HEAD' : 'origin/main';
  const text = asked(folder, 'cat-file', 'blob', `${tip}:${CLASS_FILE}`);
  if (!text || !has(folder, `${tip}:labs/catalog.ts`) || has(folder, `${tip}:${OF_TEACHER}`))
    return undefined;
  const classFile = parseClassFile(join(typed, CLASS_FILE), text.trim());
  if (known && known.seed !== classFile.seed) {
    throw refusal(
      `${typed} has another seed than ${CLASS_FILE} here, so every student would get other questions. Use the clone of its class, ${classFile.class}, or a new clone`,
    );
  }
  const typedGit = `git -C ${quoted(typed)}`;
  const branch = asked(folder, 'symbolic-ref', '--short', 'HEAD');
  if (!branch || tip !== 'HEAD' || (branch !== 'main' && has(folder, 'refs/heads/main'))) {
    throw refusal(`${typed} is not on the branch main. Type: ${typedGit} switch main`);
  }
  const upstream = upstreamOf(folder, branch);
  const head = git(folder, 'rev-parse', 'HEAD').trim();
  const earlier = { folder, typedGit, classFile, branch, head, upstream };
  refuseOwnWork(earlier);
  if (upstream && commitsIn(folder, `${head}..${upstream}`).length > 0) {
    throw refusal(
      `${upstream} has newer commits than ${typed}. To build on them, type: ${typedGit} reset --keep ${upstream}`,
    );
  }
  return earlier;
};

/**
 * Commits the tree of a fresh handout on top of the earlier one, and updates the files of that folder. Throws Fault
 * `usage` if this would overwrite an uncommitted change.
 *
 * @param fresh a folder with the files of the handout, which becomes a repository
 */
export const commitOnto = (
  { folder, typedGit, classFile, head }: Earlier,
  fresh: string,
): Update => {
  // Git cannot fetch between SHA-1 and SHA-256, and its default may have changed since the earlier handout.
  commitAll(fresh, subjectOf(classFile), git(folder, 'rev-parse', '--show-object-format').trim());
  git(folder, 'fetch', '--quiet', '--no-tags', fresh, 'main');
  const tree = git(fresh, 'rev-parse', 'HEAD^{tree}').trim();
  const changed = differing(folder, head, tree);
  const own = [...differing(folder, head), ...listed(folder, '--others', '--exclude-standard')];
  const inTheWay = own.filter((file) => changed.includes(file));
  if (inTheWay.length > 0) {
    throw refusal(
      `it would overwrite your change to ${inTheWay[0]} in the earlier one. Make changes for students in this clone. To put yours aside, type: ${typedGit} stash push --include-untracked -- ${typedPaths(inTheWay)}`,
    );
  }
  const last = commitsIn(folder, head).find(({ isHandout }) => isHandout)?.hash ?? head;
  const undone = differing(folder, last, head).filter((file) => changed.includes(file));
  if (changed.length > 0) {
    const commit = commitTree(folder, tree, subjectOf(classFile), head);
    git(folder, 'merge', '--quiet', '--ff-only', '--no-verify-signatures', commit);
  }
  return { changed, undone, own };
};
