/**
 * Chooses which version of a lab is graded if a submission has several. If the choice is not clear, it adds a doubt: a
 * warning to the teacher that the points may be wrong.
 */
import { type File, shown } from './contents.ts';
import { isFolderOf } from './layout.ts';
import type { Version } from './versions.ts';

const isBackup = ({ folder }: Version): boolean =>
  /(?<![a-z])(?:old|backups?|bak)(?![a-z])/i.test(folder);

/** The clone, course folder or lab folder in which `npm run lab` grades this version, if there is one. */
const projectOf = ({ lab, folder }: Version, all: readonly File[]): string | undefined => {
  if (!isFolderOf(lab, folder)) return undefined;
  const parent = folder.slice(0, -`${lab.name}/`.length);
  const clone = /^(|.*?\/)(?:labs\/)?mine\/$/.exec(parent)?.[1];
  return clone ?? (all.some(({ path }) => path === `${parent}package.json`) ? parent : folder);
};

const hasWork = ({ written, doubts }: Version): boolean => written.length + doubts.length > 0;

/** The sort key of a version. Smaller numbers are better, and the first difference decides. */
const rankOf = (version: Version, all: readonly File[]): readonly number[] => [
  Number(!hasWork(version)),
  Number(isBackup(version)),
  Number(!version.folder.endsWith(`mine/${version.lab.name}/`)),
  projectOf(version, all)?.split('/').length ?? Number.MAX_SAFE_INTEGER,
  -version.written.length,
  version.folder.split('/').length,
];

const placeOf = ({ folder }: Version): string => shown(folder.slice(0, -1)) || 'the top folder';

/** The version that is graded, with notes and doubts about the others; undefined if there is none. */
export const choose = (versions: readonly Version[], all: readonly File[]): Version | undefined => {
  const [best, ...others] = versions
    .map((version) => ({ version, rank: rankOf(version, all) }))
    .sort((left, right) => left.rank.map((each, at) => each - right.rank[at]!).find(Boolean) ?? 0)
    .map(({ version }) => version);
  if (!best) return undefined;
  const { lab, handedIn, written } = best;
  const project = projectOf(best, all);
  const notes = [...best.notes];
  const doubts = [...best.doubts];
  for (const other of others) {
    const differing = other.written.find((name) => other.handedIn.get(name) !== handedIn.get(name));
    const isOwnStub = hasWork(best) && !hasWork(other) && isFolderOf(lab, other.folder);
    if (differing === undefined && other.doubts.length === 0 && !isOwnStub) continue;
    const hasMore = lab.files.some(
      (name) => other.written.includes(name) && !written.includes(name),
    );
    const isAside = project !== undefined && other.folder.startsWith(project) && !hasMore;
    if (isOwnStub || isAside || (isBackup(other) && !isBackup(best))) {
      notes.push(
        `lab ${lab.number} was graded from ${placeOf(best)}, and not from ${placeOf(other)}`,
      );
    } else if (differing === undefined) doubts.push(...other.doubts);
    else {
      doubts.push(
        `lab ${lab.number} is in ${placeOf(best)} and in ${placeOf(other)}, and ${shown(differing)} differs: keep one folder with the files that count`,
      );
    }
  }
  return { ...best, notes, doubts };
};
