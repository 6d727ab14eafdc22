/**
 * Reads the history of a student's clone. For each lab, it finds the commit time, the earlier versions, and the other
 * branches that have the lab.
 */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { messageOf } from '#contracts/faults.ts';
import type { Lab } from '#labs/catalog.ts';
import { listed } from '../../context/layout.ts';
import { type Clone, openClone } from './clone.ts';
import {
  type CloneHistory,
  type Commit,
  type CommittedFiles,
  type FilesTime,
  type FirstTimes,
  firstTimesIn,
  historyOf,
  lastCommitIn,
} from './commit.ts';
import { type File, reasonOf, shown } from './contents.ts';
import { ARCHIVE, folderOf, isSameName, labsByName } from './layout.ts';
import { codeOf } from './stubs.ts';
import { type TakenFiles, takeFiles } from './take-files.ts';
import { treeEntries } from './tree.ts';

/** Whether a time, in ISO 8601, is not after some limit, such as a lab's due date. */
export type IsInTime = (time: string) => boolean;

/** A lab as it was at an earlier commit, and when its files got that text. */
export interface EarlierVersion extends TakenFiles {
  readonly time: CommittedFiles;
}

export interface LabsInClone {
  /** The time of the commit that is checked out; undefined if it cannot be read. */
  readonly lastCommit: string | undefined;
  /** The commit time of each lab whose written files all lie in this clone. */
  readonly times: ReadonlyMap<Lab, FilesTime>;
  /** A sentence for each lab that is written only on other branches. */
  readonly notes: readonly string[];
  /** When each commit that has changed a lab was first made. */
  changeTimes(lab: Lab): readonly string[];
  /**
   * The last version of a lab that was committed in time; undefined if there is none, or if no later commit has changed
   * the lab.
   *
   * @throws Error if that version cannot be read.
   */
  lastVersion(lab: Lab, isInTime: IsInTime): Promise<EarlierVersion | undefined>;
  /** The first time of each text on all branches; undefined if the history cannot be read. */
  firstTimes(): Promise<FirstTimes | undefined>;
}

/** At most these numbers of branches and commits are opened: the newest ones. */
const BRANCHES_MAX = 20;
const COMMITS_MAX = 50;
const UNREADABLE = / cannot be read: /;

type TakeCommit = (commit: string, labs: readonly Lab[]) => Promise<TakenFiles>;

type Present = Pick<TakenFiles, 'files' | 'written'>;

const newestOf = (commits: readonly Commit[]): readonly string[] =>
  [...new Set(commits.map(({ hash }) => hash))].slice(0, COMMITS_MAX);

/** The names and commits of the branches that are not merged into the one that is checked out. */
const otherBranches = async (clone: Clone, hasHead: boolean) => {
  const lines = await clone.ask(
    'for-each-ref',
    '--format=%(objectname) %(refname:lstrip=2) %(symref)',
    '--sort=-committerdate',
    `--count=${BRANCHES_MAX}`,
    ...(hasHead ? ['--no-merged=HEAD'] : []),
    'refs/heads',
    'refs/remotes',
  );
  const branches = [...lines.toString().matchAll(/^(\w+) (\S+) $/gm)];
  return new Map(branches.toReversed().map(([, commit, name]) => [commit!, name!]));
};

const branchNotes = async (
  branches: ReadonlyMap<string, string>,
  missing: readonly Lab[],
  take: TakeCommit,
): Promise<readonly string[]> => {
  const found = new Map(missing.map((lab) => [lab, new Array<string>()]));
  for (const [commit, name] of branches) {
    const { written } = await take(commit, missing);
    for (const lab of missing) if (written.get(lab)!.length > 0) found.get(lab)!.push(shown(name));
  }
  return [...found]
    .filter(([, names]) => names.length > 0)
    .map(
      ([{ number }, names]) =>
        `lab ${number} is only on the branch${names.length > 1 ? 'es' : ''} ${listed(names.sort())}, and counts only if it is merged or checked out`,
    );
};

/** Whether a path may be one of a lab's files: by its name or its folder, or as an archive. */
const mayBeOf = (lab: Lab, present: readonly File[]): ((file: string) => boolean) => {
  const folders = present.filter(({ archive }) => !archive).map(folderOf);
  return (file) => {
    const [only, other] = labsByName({ path: file });
    return (
      ARCHIVE.test(file) ||
      (only === lab && !other) ||
      file.split('/').some((part) => isSameName(part, lab.name)) ||
      folders.some((folder) => file.startsWith(folder))
    );
  };
};

const commitsOfLab = (
  { commits }: CloneHistory,
  lab: Lab,
  present: readonly File[],
): readonly Commit[] => {
  const isOfLab = mayBeOf(lab, present);
  return commits.filter(({ changes }) => changes.some((each) => isOfLab(each.path)));
};

const lastVersionIn = async (
  history: CloneHistory,
  take: TakeCommit,
  lab: Lab,
  present: readonly File[],
  isInTime: IsInTime,
): Promise<EarlierVersion | undefined> => {
  const commits = commitsOfLab(history, lab, present);
  const early = commits.filter(({ authored }) => isInTime(authored));
  if (early.length === commits.length) return undefined;
  for (const commit of newestOf(early)) {
    const taken = await take(commit, [lab]);
    const files = taken.written.get(lab)!;
    const unread = taken.doubtsOf(lab).find((doubt) => UNREADABLE.test(doubt));
    if (unread !== undefined) throw new Error(unread);
    if (files.length === 0) return undefined;
    // An early commit that was moved on top of a late one has the late files too.
    const time = await history.timeOf(files);
    if ('authored' in time && isInTime(time.authored)) return { ...taken, time };
  }
  return undefined;
};

/**
 * The time of each of these labs. An archive is committed again for every later lab, so a lab in it has the time of the
 * first commit with its present files.
 */
const timesIn = async (
  history: CloneHistory,
  take: TakeCommit,
  { files, written }: Present,
  labs: readonly Lab[],
): Promise<ReadonlyMap<Lab, FilesTime>> => {
  const times = new Map<Lab, FilesTime>();
  for (const lab of labs) times.set(lab, await history.timeOf(written.get(lab)!));
  const packed = labs.filter((lab) => written.get(lab)!.some(({ archive }) => archive));
  const commits = history.commits.filter(({ changes }) =>
    changes.some((each) => ARCHIVE.test(each.path)),
  );
  for (const commit of packed.length > 0 ? newestOf(commits) : []) {
    const earlier = await take(commit, packed).catch(() => undefined);
    for (const lab of packed) {
      if (!earlier || codeOf(earlier.files, lab) !== codeOf(files, lab)) continue;
      const [time, known] = [await history.timeOf(earlier.written.get(lab)!), times.get(lab)!];
      if ('authored' in time && ('whyUnknown' in known || time.authored < known.authored))
        times.set(lab, time);
    }
  }
  return times;
};

const cannotRead = (reason: string): string => `the clone's history cannot be read: ${reason}`;

/** The history, or why it cannot be used. */
const historyIn = async (isShallow: boolean, clone: Clone): Promise<CloneHistory | string> =>
  isShallow
    ? 'the clone is shallow, and lacks the earlier commits'
    : historyOf(clone).catch((error: unknown) => cannotRead(messageOf(error)));

/**
 * Reads the history of each lab in a clone. A problem with the clone becomes the reason for an unknown time, never an
 * error.
 *
 * @param present the files of the submission that are graded
 * @param into an empty folder
 */
export const labsInClone = async (
  folder: string,
  present: Present,
  into: string,
): Promise<LabsInClone> => {
  const { written } = present;
  const inside = path.join(folder, path.sep);
  const isInside = (file: File): boolean =>
    (file.archive ?? file).place?.startsWith(inside) === true;
  const here = [...written]
    .filter(([, files]) => files.length > 0 && files.every(isInside))
    .map(([lab]) => lab);
  const unknown = (whyUnknown: string): LabsInClone => ({
    lastCommit: undefined,
    times: new Map(here.map((lab) => [lab, { whyUnknown }])),
    notes: [],
    changeTimes: () => [],
    lastVersion: () => Promise.resolve(undefined),
    firstTimes: () => Promise.resolve(undefined),
  });
  let clone: Clone;
  try {
    clone = openClone(folder, path.join(into, 'repository'));
  } catch (error) {
    return unknown(cannotRead(reasonOf(error)));
  }
  let count = 0;
  const take: TakeCommit = async (commit, labs) => {
    const upload = { path: folder, name: '', entries: await treeEntries(clone, commit) };
    return takeFiles([upload], path.join(into, String(count++)), labs);
  };

  const lastCommit = await lastCommitIn(clone);
  const missing = [...written].filter(([, files]) => files.length === 0).map(([lab]) => lab);
  // If git cannot read the clone, the reason is given with the times.
  const notes = await (missing.length > 0
    ? otherBranches(clone, lastCommit !== undefined)
        .then((branches) => branchNotes(branches, missing, take))
        .catch(() => [])
    : []);
  const isShallow = existsSync(path.join(folder, '.git', 'shallow'));
  // A repository without a commit has no history, but still shows that nothing was committed.
  const firstTimes = async (): Promise<FirstTimes | undefined> =>
    isShallow ? undefined : firstTimesIn(clone).catch(() => undefined);
  const history = await historyIn(isShallow, clone);
  if (typeof history === 'string') return { ...unknown(history), lastCommit, notes, firstTimes };
  return {
    lastCommit,
    times: await timesIn(history, take, present, here),
    notes,
    changeTimes: (lab) =>
      commitsOfLab(history, lab, written.get(lab)!).map(({ authored }) => authored),
    lastVersion: (lab, isInTime) => lastVersionIn(history, take, lab, written.get(lab)!, isInTime),
    firstTimes,
  };
};
