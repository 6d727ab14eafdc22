/**
 * Finds the versions of the labs in a student's submission. Each folder that has files of a lab is one version of that
 * lab.
 */
import { allLabs, type Lab } from '#labs/catalog.ts';
import { type File, reasonOf, shown, unreadable } from './contents.ts';
import {
  expectedLabs,
  folderOf,
  isCalled,
  isFolderOf,
  isSameName,
  labByPath,
  labByText,
  labsByName,
  nameOf,
  namesBefore,
  textOf,
} from './layout.ts';
import { readSources, type Sources } from './sources.ts';
import { hashOf } from '#labs/harness/context/released-stubs.ts';
import { isStub } from './stubs.ts';

export interface Version extends Sources {
  readonly lab: Lab;
  readonly folder: string;
  /** The files that the lab asks for, with their copies. */
  readonly files: readonly File[];
  /** The files that `files` import, with their copies. */
  readonly helpers: readonly File[];
  /** The names in `handedIn` whose text is not the stub's. */
  readonly written: readonly string[];
  /** The files that the texts of `written` come from. */
  readonly writtenFiles: readonly File[];
  readonly doubts: readonly string[];
}

/** The largest number of files with the name of a lab's file that are examined. A whole course has 40. */
const LAB_FILES_MAX = 500;
/** Matches an empty text, or the result of a word processor or of a failed upload. */
const NO_CODE = /^(?:\s*$|\0|%PDF|\{\\rtf)/;

/**
 * The lab of a file. Every lab has an `answers.ts`, so for such a file the folder, the text or the neighbouring files
 * must decide.
 */
const labOf = async (
  file: File,
  all: readonly File[],
  counting: readonly Lab[],
): Promise<Lab | undefined> => {
  const labs = labsByName(file);
  const onlyLabOf = (each: File): Lab | undefined => {
    const [lab, other] = labsByName(each, expectedLabs(counting));
    return other ? undefined : lab;
  };
  if (labs.length === 1 && onlyLabOf(file)) return labs[0];
  const folder = folderOf(file);
  const inFolder = labs.find((lab) => isFolderOf(lab, folder));
  if (inFolder) return inFolder;
  const beside = all.filter((each) => folderOf(each) === folder);
  const [neighbour, other] = new Set(beside.flatMap((each) => onlyLabOf(each) ?? []));
  const byPlace = neighbour && !other ? neighbour : labByPath(file, counting);
  return [await labByText(file, counting), onlyLabOf(file), byPlace].find(
    (lab) => lab && labs.includes(lab),
  );
};

/** The files that each name in a folder can mean, best first. */
const meaningsIn = async (
  { lab, folder, files }: Pick<Version, 'lab' | 'folder' | 'files'>,
  all: readonly File[],
): Promise<ReadonlyMap<string, readonly File[]>> => {
  const meanings = new Map<string, File[]>();
  for (const file of all.filter(({ path }) => path.startsWith(folder))) {
    const names = namesBefore(file.path.slice(folder.length));
    const renamed = new Set([...names, ...names.map((each) => each.toLowerCase())]);
    // In the lab's own folder, an import must find the same file as in `npm run lab`.
    for (const name of isFolderOf(lab, folder) ? names.slice(0, 1) : renamed) {
      if (lab.files.some((each) => isSameName(each, name))) continue;
      const known = meanings.getOrInsert(name, []);
      if (known.length < LAB_FILES_MAX) known.push(file);
    }
  }
  for (const name of lab.files) {
    const copies = files.filter((file) => isCalled(file, name));
    const written: File[] = [];
    for (const file of copies)
      if (!isStub(lab, name, hashOf((await textOf(file)) ?? ''))) written.push(file);
    if (copies.length > 0) meanings.set(name, written.length > 0 ? written : copies);
  }
  for (const [name, copies] of meanings) {
    const rankOf = ({ path }: File): number => (path === folder + name ? 0 : 1);
    copies.sort((left, right) => rankOf(left) - rankOf(right));
  }
  return meanings;
};

const readVersion = async (
  found: Pick<Version, 'lab' | 'folder' | 'files'>,
  all: readonly File[],
): Promise<Version> => {
  const { lab, folder } = found;
  const meanings = await meaningsIn(found, all);
  const notes: string[] = [];
  const doubts: string[] = [];
  const helpers: File[] = [];
  const offered = [...meanings].map(([path, [file]]) => ({
    path,
    read: () =>
      file!.read().catch((error: unknown) => {
        doubts.push(unreadable(file!, reasonOf(error)));
        throw error;
      }),
  }));
  const sources = await readSources(lab, offered);
  const failures = sources.notes.filter((note) => note.includes(' cannot be read: '));
  // If no read has failed, these failures are about a text that cannot be decoded, or about a limit of the lab.
  if (doubts.length === 0) doubts.push(...failures);
  notes.push(...sources.notes.filter((note) => !failures.includes(note)));
  const graded = [...sources.handedIn.keys()].map((name) => meanings.get(name)?.[0]);
  for (const [name, text] of sources.handedIn) {
    const [file, ...copies] = meanings.get(name) ?? [];
    if (!file) continue;
    const isExact = file.path === folder + name;
    if (!isExact) notes.push(`${shown(nameOf(file))} was graded as ${shown(name)}`);
    if (!lab.files.includes(name)) helpers.push(file, ...copies);
    else if (NO_CODE.test(text)) doubts.push(`${shown(file.path)} is empty or is no plain text`);
    for (const copy of copies) {
      if (graded.includes(copy) || (await textOf(copy)) === (await textOf(file))) continue;
      // In the lab's own folder, the student has seen the points of the file with the exact name.
      const isClear = isExact && isFolderOf(lab, folder) && copy.path !== file.path;
      if (isClear) notes.push(`${shown(file.path)} was graded, and not ${shown(nameOf(copy))}`);
      else if (copy.path === file.path)
        doubts.push(
          `${shown(file.path)} is there twice, with different texts: keep the one that counts`,
        );
      else
        doubts.push(`${shown(file.path)} and ${shown(copy.path)} differ: keep the one that counts`);
      break;
    }
  }
  const written = [...sources.handedIn]
    .filter(([name, text]) => !lab.files.includes(name) || !isStub(lab, name, hashOf(text)))
    .map(([name]) => name);
  const writtenFiles = written.flatMap((name) => meanings.get(name)?.[0] ?? []);
  return { ...found, ...sources, helpers, written, writtenFiles, notes, doubts };
};

/**
 * Whether a version's files are only helpers of another version that happen to have the names of a lab's files, such as
 * a `bytes.ts` that `frames.ts` imports.
 */
const isHelper = async (version: Version, all: readonly Version[]): Promise<boolean> => {
  const { lab, folder, files } = version;
  if (isFolderOf(lab, folder)) return false;
  for (const file of files) {
    const user = all.find((other) => other !== version && other.helpers.includes(file));
    if (!user || (user.lab !== lab && (await labByText(file, [lab])) === lab)) return false;
  }
  return true;
};

/**
 * Finds the versions of all labs, also of those that do not count for marks, so that their files are not reported as
 * unplaced.
 *
 * @param own the files that did not come with the kit
 */
export const versionsIn = async (
  own: readonly File[],
  all: readonly File[],
  counting: readonly Lab[],
): Promise<readonly Version[]> => {
  const named = own.filter((file) => labsByName(file).length > 0);
  const looked = named.slice(0, LAB_FILES_MAX);
  const labs = new Map<File, Lab | undefined>();
  for (const file of looked) labs.set(file, await labOf(file, looked, counting));
  const versions: Version[] = [];
  for (const lab of allLabs()) {
    const ofLab = looked.filter((file) => labs.get(file) === lab);
    for (const folder of new Set(ofLab.map(folderOf))) {
      const files = ofLab.filter((file) => folderOf(file) === folder);
      versions.push(await readVersion({ lab, folder, files }, all));
    }
  }
  const areHelpers = await Promise.all(versions.map((version) => isHelper(version, versions)));
  const cut = named
    .slice(LAB_FILES_MAX, LAB_FILES_MAX + 1)
    .map((file) => unreadable(file, `the submission has more than ${LAB_FILES_MAX} files of labs`));
  return versions
    .filter((_, index) => !areHelpers[index])
    .map((version) => ({ ...version, doubts: [...version.doubts, ...cut] }));
};
