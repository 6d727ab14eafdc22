/**
 * Classifies a file of a student's submission by its name and its text: whether it came with the kit, and which lab it
 * belongs to.
 */
import { decodeText } from '#reference/host/text-encoding.ts';
import { allLabs, findLab, LABS, ownNumberOf, type Lab } from '#labs/catalog.ts';
import type { File } from './contents.ts';

export const ARCHIVE = /\.(?:zipx?|tar|tgz|gz|7z|rar|xz|bz2|zst)$/i;

/** The folders of a whole copy of the kit, apart from `labs/`. */
const OF_ROOT = /^(?:modules|reference|solutions|test|dist|site|\.[^/]+)\//;
/**
 * Matches the learner's files in `labs/`. In an older clone, the learner's files for lab 07 are in that lab's own
 * folder.
 */
const OF_LEARNER = /^mine\/|^lab-07-gossip-sync\/(?:clock|log|gossip|answers)\.ts$/;
/** Parts of the kit that are also found without the rest of it, as in a course folder. */
const PART =
  /(?:^|\/)(?:modules\/run\/|murmuration-kit-\d[^/]*\.tgz$|lab-\d+-[\w-]+\/(?:checks|mutants|wheats|reference)\/)/;

/** Whether a file came with the kit, and so was not written by a learner. */
export const kitFilter = (paths: readonly string[]): ((file: string) => boolean) => {
  /** The rest of a file's path below each folder that the pattern finds. */
  const below = (pattern: RegExp): ((file: string) => readonly string[]) => {
    const starts = new Set(paths.flatMap((file) => pattern.exec(file)?.[1] ?? []));
    return (file) =>
      [0, ...[...file.matchAll(/\//g)].map(({ index }) => index + 1)]
        .filter((end) => starts.has(file.slice(0, end)))
        .map((end) => file.slice(end));
  };
  const inRoot = below(/^(|.*\/)labs\/catalog\.ts$/);
  const inLabs = below(/^(|.*\/)(?:(?<=(?:^|\/)labs\/)catalog|harness\/naming)\.ts$/);
  const inSolutions = below(/^((?:.*\/)?solutions\/)lab-[^/]+\/mutants\//);
  return (file) =>
    PART.test(file) ||
    inSolutions(file).length > 0 ||
    inRoot(file).some((rest) => OF_ROOT.test(rest)) ||
    inLabs(file).some(
      (rest) => !OF_LEARNER.test(rest) && !rest.split('/').some((name) => ARCHIVE.test(name)),
    );
};

export const isSameName = (left: string, right: string): boolean =>
  left.toLowerCase() === right.toLowerCase();

/** The folder of a file, with `/` at its end: '' for the root of the submission. */
export const folderOf = ({ path }: File): string => path.slice(0, path.lastIndexOf('/') + 1);

export const nameOf = ({ path }: Pick<File, 'path'>): string =>
  path.slice(path.lastIndexOf('/') + 1);

const COPY_NUMBER = /(?:[- ]\d{1,3}| ?\(\d{1,3}\))(?=(?:\.\w+)?$)/;

/** A name, and what it may have been before an upload added `-1`, ` (2)` or `.txt`. */
export const namesBefore = (name: string): readonly string[] => {
  const names = [name];
  for (const added of [COPY_NUMBER, /(?<=\.[a-z]+)\.txt$/i, COPY_NUMBER]) {
    names.push(names.at(-1)!.replace(added, ''));
  }
  return [...new Set(names)];
};

/** Whether a file has that name, or had it before an upload. */
export const isCalled = (file: File, name: string): boolean =>
  namesBefore(nameOf(file)).some((each) => isSameName(each, name));

/**
 * The labs to which a file can be assigned by its name alone. For example, `service.ts` means an elective lab only if
 * that lab counts for marks.
 */
export const expectedLabs = (counting: readonly Lab[]): readonly Lab[] =>
  allLabs().filter((lab) => LABS.includes(lab) || counting.includes(lab));

/** An elective may share its number with a teacher's own lab. The number means the elective only if that is likely. */
const labByNumber = (number: string, likely: readonly Lab[]): Lab | undefined =>
  findLab(likely.find((lab) => ownNumberOf(lab) === number)?.name ?? number);

/** The labs that ask for a file of this name. */
export const labsByName = (file: Pick<File, 'path'>, labs = allLabs()): readonly Lab[] => {
  const names = namesBefore(nameOf(file).toLowerCase());
  return labs.filter((lab) => lab.files.some((name) => names.includes(name.toLowerCase())));
};

/** Whether a folder has the name that the kit gives it. */
export const isFolderOf = (lab: Lab, folder: string): boolean =>
  isSameName(folder.split('/').at(-2) ?? '', lab.name);

/**
 * The lab that the innermost name such as `lab 2` or `lab02.7z` in a path refers to. A name such as `lab 1-3` gives no
 * lab.
 */
export const labByPath = ({ path }: File, counting: readonly Lab[]): Lab | undefined => {
  const name = path.split('/').findLast((part) => /lab[-_ ]?\d/i.test(part));
  const [number, other] = name?.replace(ARCHIVE, '').match(/(?<!\d)\d\d?(?!\d)/g) ?? [];
  if (number === undefined || other !== undefined) return undefined;
  const named = allLabs().filter((lab) => name?.toLowerCase().includes(lab.name));
  return labByNumber(number, [...named, ...counting]);
};

/** The text of a file, normalised for comparison, or undefined if the file cannot be read. */
export const textOf = (file: File): Promise<string | undefined> =>
  file
    .read()
    .then((bytes) => decodeText(bytes).replaceAll(/\r\n?/g, '\n'))
    .catch(() => undefined);

/**
 * The lab that a file's text names in an import or in a command, as the stub does. It is undefined unless there is
 * exactly one.
 */
export const labByText = async (file: File, counting: readonly Lab[]): Promise<Lab | undefined> => {
  const text = (await textOf(file)) ?? '';
  const imported = allLabs().filter(({ name }) => text.includes(`#given/${name}`));
  const typed = [...text.matchAll(/(?<=run lab )\d\d/g)].flatMap(
    ([number]) => labByNumber(number, [...imported, ...counting]) ?? [],
  );
  const [lab, other] = new Set([...imported, ...typed]);
  return other ? undefined : lab;
};
