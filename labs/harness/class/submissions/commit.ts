/**
 * When files were committed in a stranger's clone.
 *
 * The settings of a clone can name programs that git starts. So git never sees them: it works in an empty repository of
 * ours, and only reads the objects of the clone.
 */
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, lstatSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { devNull } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { type File, shown } from './contents.ts';

/** ISO 8601, in UTC. Both times come from the student's computer. */
interface CommitTime {
  /** When the commit was first made. A rebase keeps this time, and so does `git commit --amend`. */
  readonly authored: string;
  /** When it was last rewritten. */
  readonly committed: string;
}

/** When some files got their present text and when they were `begun`, or why the history does not show that. */
export type FilesTime = (CommitTime & { readonly begun: string }) | { readonly whyUnknown: string };

export interface CloneHistory {
  /** The time of the commit that is checked out; undefined if it cannot be read. */
  readonly lastCommit: string | undefined;
  /** undefined unless there are files, and all lie in this clone. */
  timeOf(files: readonly File[]): Promise<FilesTime | undefined>;
}

const REF_BYTES_MAX = 1_048_576;
const LOG_BYTES_MAX = 64 * REF_BYTES_MAX;
const TIME_MAX_MS = 30_000;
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

/** What git prints for these words, the clone's commit and these paths; undefined without a commit. Throws if git fails. */
const ask = async (
  clone: string,
  empty: string,
  words: readonly string[],
  paths: readonly string[] = [],
): Promise<string | undefined> => {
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
  const options = { cwd: empty, env, timeout: TIME_MAX_MS, maxBuffer: LOG_BYTES_MAX };
  // The commit graph is a cache among the objects, and need not agree with them.
  const all = ['-c', 'core.commitGraph=false', ...words, head, ...paths];
  return (await promisify(execFile)('git', all, options)).stdout;
};

const isoOf = (seconds: number): string => new Date(seconds * 1000).toISOString();

/** It prints two times for each commit, and then a line for each changed file. `-m` adds the changes made in a merge. */
const LOG = ['log', '--raw', '-m', '--no-abbrev', '--no-renames', '--format=time %at %ct'];

/** A copy of one of these files does not get its time. */
const OF_KIT = ['solutions', '**/reference', '**/node_modules'].map(
  (folder) => `:(exclude,glob)${folder}/**`,
);

/** The first commit of each path and of each blob in a log. So a file that was moved, or changed back, keeps its time. */
const firstCommitsIn = (log: string): ReadonlyMap<string, CommitTime> => {
  const first = new Map<string, CommitTime>();
  for (const commit of log.split(/^time /m)) {
    const seconds = /^(\d{1,11}) (\d{1,11})\n/.exec(commit)?.slice(1).map(Number);
    if (!seconds) continue;
    const time = { authored: isoOf(Math.min(...seconds)), committed: isoOf(seconds[1]!) };
    for (const [, ...keys] of commit.matchAll(/^:\d+ \d+ \w+ (\w+) \w+\t(.+)/gm)) {
      for (const key of keys)
        if (time.authored <= (first.get(key) ?? time).authored) first.set(key, time);
    }
  }
  return first;
};

/** The hashes that git may have for a file. It changes line ends when it checks out on Windows. */
const blobsOf = (bytes: Buffer): readonly string[] => {
  const text = bytes.toString('latin1');
  return [text.replaceAll('\r\n', '\n'), text].map((each) =>
    createHash('sha1').update(`blob ${each.length}\0${each}`, 'latin1').digest('hex'),
  );
};

const timeIn = async (
  first: ReadonlyMap<string, CommitTime>,
  files: readonly File[],
): Promise<FilesTime> => {
  const times: CommitTime[] = [];
  for (const file of files) {
    const time = blobsOf(await file.read())
      .map((blob) => first.get(blob))
      .find(Boolean);
    if (!time) return { whyUnknown: `${shown(file.path)} has changes that are not committed` };
    times.push(time);
  }
  const last = (key: keyof CommitTime): string =>
    times
      .map((time) => time[key])
      .sort()
      .at(-1)!;
  const authored = last('authored');
  const begun = files.map((file) => first.get(file.path)?.authored ?? authored).sort()[0]!;
  return { authored, committed: last('committed'), begun };
};

/** @param empty a folder for the repository of ours, which is made there */
export const historyOf = async (clone: string, empty: string): Promise<CloneHistory> => {
  const head = await ask(clone, empty, ['cat-file', 'commit']).catch(() => undefined);
  const [, seconds] = /^committer .*> (\d{1,11}) [+-]\d{4}$/m.exec(head ?? '') ?? [];
  const log = head && (await ask(clone, empty, LOG, ['--', ...OF_KIT]).catch(() => undefined));
  const first = log && firstCommitsIn(log);
  return {
    lastCommit: seconds === undefined ? undefined : isoOf(Number(seconds)),
    async timeOf(files) {
      const inside = path.join(clone, path.sep);
      if (files.length === 0 || !files.every(({ place }) => place?.startsWith(inside)))
        return undefined;
      if (existsSync(path.join(clone, '.git', 'shallow'))) {
        return { whyUnknown: 'the clone is shallow, and lacks the earlier commits' };
      }
      return first ? timeIn(first, files) : { whyUnknown: "git cannot read the clone's history" };
    },
  };
};
