/**
 * Finds the submissions in the folder that a teacher downloaded from a learning platform: which files belong together,
 * and who sent them.
 */
import { type Dirent, existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { Fault } from '#contracts/faults.ts';
import { allLabs } from '#labs/catalog.ts';
import { ARCHIVE } from '../../submissions/layout.ts';
import type { Upload } from '../../submissions/open.ts';
import { type FileName, LATE_IN_ILIAS, readFileName, type Sender, stemOf } from './file-names.ts';
import { GRADESCOPE_FILE, readGradescope } from './gradescope-export.ts';

/** The files that one student or team handed in at one time. */
export interface Delivery {
  /** Its files and folders, as the download calls them. */
  readonly files: readonly string[];
  readonly isFolder: boolean;
  readonly uploads: readonly Upload[];
  readonly senders: readonly Sender[];
  /** Whether the platform has marked it as late. */
  readonly isLate: boolean;
  /** A key that sorts the attempts of one student by time. */
  readonly attempt?: string;
  /** When it was handed in, in ISO 8601. */
  readonly handedIn?: string;
}

/** A folder of the download. */
export type Folder = Omit<Upload, 'name'>;

interface Entry extends FileName, Upload {
  readonly isFolder: boolean;
}

/** Matches the files that Windows, macOS and the peer review of ILIAS add to a download. */
const OF_SYSTEM = /^(?:\..*|thumbs\.db|desktop\.ini|__MACOSX|Feedback_files)$/i;
const OF_TEACHER = /^(?:class\.json(?:\.txt)?|(?:students|decisions)\.csv)$/i;
/** The folder that ILIAS, GitHub Classroom and Classroom 50 put around all submissions. */
const AROUND = /(?:^|[-_])(?:submissions|abgaben)(?:_\d[\d_T]+)?$/i;
const TEAM = /^Team \d+$/;

/**
 * Lists a folder. A folder that cannot be read seems empty: it then counts as one submission, whose notes give the
 * reason.
 */
const listingOf = (folder: string): readonly Dirent[] => {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch {
    return [];
  }
};

/**
 * Lists the entries of a folder. An entry that could not be unpacked is listed too, so that its student does not seem
 * to have handed in nothing.
 */
const entriesIn = ({ path: folder, skipped = [] }: Folder): readonly Entry[] => {
  const areFolders = new Map(listingOf(folder).map((each) => [each.name, each.isDirectory()]));
  const skippedIn = Map.groupBy(skipped, (file) => file.path.split('/')[0]!);
  return [...new Set([...areFolders.keys(), ...skippedIn.keys()])]
    .filter((name) => name !== '' && !OF_SYSTEM.test(name))
    .sort()
    .map((name) => {
      const own = (skippedIn.get(name) ?? []).map((file) => ({
        ...file,
        path: file.path.slice(name.length + 1),
      }));
      const isFolder = areFolders.get(name) ?? own.some((file) => file.path !== '');
      return {
        ...readFileName(name, isFolder),
        name,
        path: path.join(folder, name),
        isFolder,
        skipped: own,
      };
    });
};

const isOfLab = (name: string): boolean =>
  /^lab\W?\d+$/i.test(name) || allLabs().some((lab) => [lab.name, ...lab.files].includes(name));

/** Whether a folder holds the submissions of a class, and not the work of one student. */
const holdsClass = (entry: Entry, depth = 2): boolean => {
  if (!entry.isFolder || entry.sender.platform === 'Moodle' || TEAM.test(entry.name)) return false;
  const inside = entriesIn(entry);
  if (inside.some(({ name }) => name === GRADESCOPE_FILE)) return true;
  if (inside.some(({ name }) => isOfLab(name))) return false;
  const people = inside.filter(({ sender, name }) => sender.platform ?? TEAM.test(name));
  if (AROUND.test(entry.name)) return people.length > 0 || (depth > 1 && inside.length > 1);
  const labels = new Set(people.map(({ sender }) => sender.label));
  if (!entry.sender.platform && labels.size > 1 && people.length > inside.length / 2) return true;
  return depth > 1 && inside.some((each) => holdsClass(each, depth - 1));
};

/** The path of the archive in a folder that has nothing else but tables and the teacher's files. */
export const onlyArchiveIn = (folder: string): string | undefined => {
  const [only, other] = entriesIn({ path: folder }).filter(
    ({ name }) => !OF_TEACHER.test(name) && !/\.(?:csv|tsv|xlsx?)$/i.test(name),
  );
  return only && !other && !only.isFolder && ARCHIVE.test(only.name) ? only.path : undefined;
};

/** The folder that was packed: `week2.zip` may hold the submissions, or one folder `week2` around them. */
export const packedFolder = (unpacked: Folder, archive: string): Folder => {
  const [only, other] = entriesIn(unpacked);
  if (!only?.isFolder || other || !existsSync(only.path)) return unpacked;
  return only.name === stemOf(path.basename(archive), false) || holdsClass(only) ? only : unpacked;
};

/**
 * Returns the files inside a folder of ILIAS if one of their names marks it as late, and otherwise the entry itself.
 */
const uploadsOf = (entry: Entry): readonly Upload[] => {
  const inside = entry.sender.platform === 'ILIAS' ? entriesIn(entry) : [];
  return inside.some(({ name }) => LATE_IN_ILIAS.test(name))
    ? inside
    : [{ ...entry, name: entry.uploaded || entry.name }];
};

const deliveryOf = (entries: readonly Entry[]): Delivery => {
  const [first] = entries as [Entry];
  const team = TEAM.test(first.name) ? entriesIn(first) : [];
  const isTeam = team.length > 0 && team.every(({ sender }) => sender.platform === 'ILIAS');
  // Blackboard's receipt is not part of the student's work.
  const work = entries.filter(
    ({ attempt, uploaded, isFolder }) => !attempt || uploaded || isFolder,
  );
  const own = work.length > 0 ? work : entries;
  const uploads = (isTeam ? team : own).flatMap(uploadsOf);
  return {
    files: own.map(({ name }) => name.normalize('NFC')),
    isFolder: first.isFolder,
    uploads: uploads.map(({ path, name, skipped = [] }) => ({
      path,
      name: name.replace(LATE_IN_ILIAS, ''),
      skipped,
    })),
    senders: (isTeam ? team : [first]).map(({ sender }) => sender),
    isLate:
      entries.some(({ isLate }) => isLate) || uploads.some(({ name }) => LATE_IN_ILIAS.test(name)),
    ...(first.attempt !== undefined && { attempt: first.attempt }),
  };
};

/**
 * Returns the names that a teacher types for the files of a submission. The `/` after a folder such as `Wei Wang`
 * distinguishes it from a person's name.
 */
export const namesToType = ({ files, isFolder, senders }: Delivery): readonly string[] =>
  files.map((file) => (isFolder && !senders[0]!.platform ? `${file}/` : file));

/**
 * Returns the texts in the class list's column `also` that can only mean this submission. A folder's name may end with
 * `\`, as on Windows.
 */
export const exactNamesOf = (delivery: Delivery): readonly string[] => [
  ...namesToType(delivery),
  ...(delivery.isFolder ? delivery.files.flatMap((file) => [`${file}/`, `${file}\\`]) : []),
];

/**
 * Everything that was handed in, in the order of the names of the files. Throws Fault `usage` if a file about the whole
 * class cannot be read.
 */
export const deliveriesIn = async (
  folder: string,
  skipped: Folder['skipped'] = [],
): Promise<readonly Delivery[]> => {
  const isOfClass = (name: string): boolean => name === GRADESCOPE_FILE || OF_TEACHER.test(name);
  const lost = skipped.find((file) => isOfClass(file.path));
  if (lost)
    throw new Fault('usage', `${lost.path} in the download cannot be read: ${lost.refusal}`);
  const entries = entriesIn({ path: folder, skipped }).filter(({ name }) => !isOfClass(name));
  const gradescope = await readGradescope(folder);
  const around = entries.filter((entry) => !gradescope.has(entry.name) && holdsClass(entry));
  const groups = Map.groupBy(
    entries.filter((entry) => !around.includes(entry)),
    ({ sender, attempt }) => JSON.stringify([sender.platform, sender.account, attempt]),
  );
  const here = [...groups.values()].map(deliveryOf).map((delivery) => {
    const { submitters = [], ...time } = gradescope.get(delivery.files[0]!) ?? {};
    return submitters.length > 0 ? { ...delivery, senders: submitters, ...time } : delivery;
  });
  const deeper = await Promise.all(around.map((entry) => deliveriesIn(entry.path, entry.skipped)));
  return [...here, ...deeper.flat()];
};
