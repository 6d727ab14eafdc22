/** Reads the history of a clone that a student has handed in, to find out when its files were committed. */
import { createHash } from 'node:crypto';
import type { Clone } from './clone.ts';
import { type Entry, type File, shown } from './contents.ts';
import { kitFilter } from './layout.ts';

/** The two times of a commit, as ISO 8601 in UTC. Both come from the student's computer. */
export interface CommitTime {
  /** When the commit was first made. A rebase keeps this time, and so does `git commit --amend`. */
  readonly authored: string;
  /** When it was last rewritten. */
  readonly committed: string;
}

/** When some files got their present text. */
export interface CommittedFiles extends CommitTime {
  /** Git's hashes of the files, in the short form of `firstTimesIn`. */
  readonly blobs: readonly string[];
}

/** When some files got their present text, or why the history does not show that. */
export type FilesTime = CommittedFiles | { readonly whyUnknown: string };

/** For the short hash of each text that a student has committed, when its first commit was made. */
export type FirstTimes = { readonly [blob: string]: string };

export interface Commit extends CommitTime {
  readonly hash: string;
  /** The files that it has added, changed or deleted. */
  readonly changes: readonly { readonly path: string; readonly blob: string }[];
}

export interface CloneHistory {
  /**
   * The commits, with the changes of the student's files and not those of the kit's. Each comes before its parents, and
   * otherwise the newest comes first. A merge is there once for each parent.
   */
  readonly commits: readonly Commit[];
  /** @param files at least one file, from the clone's folder or from one of its commits */
  timeOf(files: readonly File[]): Promise<FilesTime>;
}

/** GitHub accepts no larger file. */
const BLOB_BYTES_MAX = 100 * 1_048_576;

const isoOf = (seconds: number): string => new Date(seconds * 1000).toISOString();

const logOf = (revision: string): readonly string[] => [
  'log',
  '--format=commit %H %at %ct',
  '--author-date-order',
  // These options print a line for each changed file, also for those of a merge.
  '--raw',
  '-m',
  '--no-abbrev',
  '--no-renames',
  revision,
  '--',
  // These folders are excluded, so that a file that a student copied from them does not get the time of the original.
  ...['solutions', '**/reference', '**/node_modules'].map(
    (folder) => `:(exclude,glob)${folder}/**`,
  ),
];

const commitsIn = (log: string): readonly Commit[] =>
  log.split(/^commit /m).flatMap((text) => {
    const [, hash, ...seconds] = /^(\w+) (\d{1,11}) (\d{1,11})\n/.exec(text) ?? [];
    if (hash === undefined) return [];
    const [authored, committed] = seconds.map(Number) as [number, number];
    const changes = [...text.matchAll(/^:\d+ \d+ \w+ (\w+) \w+\t"?(.+?)"?$/gm)].map(
      ([, blob, path]) => ({ path: path!.normalize('NFC'), blob: blob! }),
    );
    const first = Math.min(authored, committed);
    return { hash, authored: isoOf(first), committed: isoOf(committed), changes };
  });

/** The first commit of each blob. So a file that was moved, or changed back, keeps its time. */
const firstCommitsIn = (commits: readonly Commit[]): ReadonlyMap<string, CommitTime> => {
  const first = new Map<string, CommitTime>();
  for (const commit of commits) {
    for (const { blob } of commit.changes)
      if (commit.authored <= (first.get(blob) ?? commit).authored) first.set(blob, commit);
  }
  return first;
};

const withoutKit = (commits: readonly Commit[]): readonly Commit[] => {
  const isOfKit = kitFilter(commits.flatMap(({ changes }) => changes.map(({ path }) => path)));
  return commits.map((commit) => ({
    ...commit,
    changes: commit.changes.filter(({ path }) => !isOfKit(path)),
  }));
};

const blobOf = (bytes: Buffer, { algorithm }: Clone): string =>
  createHash(algorithm).update(`blob ${bytes.length}\0`).update(bytes).digest('hex');

/** Git changes line ends when it checks out on Windows. */
const withLineFeeds = (bytes: Buffer): Buffer =>
  Buffer.from(bytes.toString('latin1').replaceAll('\r\n', '\n'), 'latin1');

/** The time of the commit that is checked out; undefined if it cannot be read. */
export const lastCommitIn = async (clone: Clone): Promise<string | undefined> => {
  const head = await clone.ask('cat-file', 'commit', 'HEAD').catch(() => '');
  const [, seconds] = /^committer .*> (\d{1,11}) [+-]\d{4}$/m.exec(head.toString()) ?? [];
  return seconds === undefined ? undefined : isoOf(Number(seconds));
};

const shortHash = (blob: string): string => blob.slice(0, 16);

/** The first time of each text on all branches, without the kit's files. @throws Error with git's own reason. */
export const firstTimesIn = async (clone: Clone): Promise<FirstTimes> => {
  const commits = commitsIn((await clone.ask(...logOf('--all'))).toString());
  const first = firstCommitsIn(commits);
  return Object.fromEntries(
    withoutKit(commits)
      .flatMap(({ changes }) => changes)
      .map(({ blob }) => [shortHash(blob), first.get(blob)!.authored]),
  );
};

/** The history of the branch that is checked out. @throws Error with git's own reason. */
export const historyOf = async (clone: Clone): Promise<CloneHistory> => {
  const commits = commitsIn((await clone.ask(...logOf('HEAD'))).toString());
  const first = firstCommitsIn(commits);
  const archives = new Map<Entry, string>();

  /** The hashes that git may have for a file, or for the archive around it. */
  const blobsOf = async (file: File): Promise<readonly string[]> => {
    const { archive } = file;
    const { blob } = archive ?? file;
    if (blob !== undefined) return [blob];
    if (!archive) {
      const bytes = await file.read();
      return [withLineFeeds(bytes), bytes].map((each) => blobOf(each, clone));
    }
    if (!archives.has(archive))
      archives.set(archive, blobOf(await archive.read(BLOB_BYTES_MAX), clone));
    return [archives.get(archive)!];
  };

  return {
    commits: withoutKit(commits),
    async timeOf(files) {
      const blobs: string[] = [];
      for (const file of files) {
        const blob = (await blobsOf(file)).find((each) => first.has(each));
        const { path } = file.archive ?? file;
        if (!blob) return { whyUnknown: `${shown(path)} has changes that are not committed` };
        blobs.push(blob);
      }
      const last = (key: keyof CommitTime): string =>
        blobs
          .map((blob) => first.get(blob)![key])
          .sort()
          .at(-1)!;
      return {
        authored: last('authored'),
        committed: last('committed'),
        blobs: blobs.map(shortHash),
      };
    },
  };
};
