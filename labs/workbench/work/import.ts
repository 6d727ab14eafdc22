/**
 * The workbench's import: finds the work on labs among the files that a learner chooses. These can be a download, a
 * course folder, a clone, or loose files.
 */
import { SEED_FILE, seedInText } from '../../harness/context/seed-rules.ts';
import { SCHEDULES_FILE } from '../../harness/world/schedules-file.ts';
import { validText } from '../../../reference/host/text-encoding.ts';
import type { Texts } from '../grader/protocol.ts';
import type { LabEntry } from '../data.ts';
import type { Folder } from './work.ts';

export interface Upload {
  /** The path of the file, with `/` between folders. */
  readonly path: string;
  readonly bytes: number;
  read(): Promise<Uint8Array>;
}

export interface FoundWork {
  readonly lab: LabEntry;
  readonly files: Texts;
  readonly seed: string | undefined;
  /** These files are neither code nor text, and are left out. */
  readonly skipped: readonly string[];
}

/** The limits of one lab. The browser's storage holds about 5 MB in all. */
const LIMITS = { files: 100, kB: 1_000 };

const IGNORED = /(?:^|\/)(?:node_modules\/|__MACOSX\/|\.)/;
const TEXT = /\.(?:[cm]?[jt]sx?|json|txt|md)$/i;
const CATALOG = 'labs/catalog.ts';

const folderOf = (path: string): string => path.slice(0, path.lastIndexOf('/') + 1);

/** A whole clone has stubs and solutions too. Only `labs/mine/` is the learner's. */
const learnersAmong = (uploads: readonly Upload[]): readonly Upload[] => {
  const visible = uploads.filter(({ path }) => !IGNORED.test(path));
  const root = visible.find(({ path }) => path.endsWith(CATALOG))?.path.slice(0, -CATALOG.length);
  return root === undefined
    ? visible
    : visible.filter(({ path }) => path.startsWith(`${root}labs/mine/`));
};

type LabFolder = readonly [lab: LabEntry, folder: string];

/**
 * Identifies the lab of a folder by the folder's name, or else by the names of its files. A folder may be listed
 * repeatedly.
 */
const labFoldersOf = (
  uploads: readonly Upload[],
  labs: readonly LabEntry[],
  open: LabEntry | undefined,
): readonly LabFolder[] => {
  const named: LabFolder[] = [];
  const guessed: LabFolder[] = [];
  for (const { path } of uploads) {
    const [name = '', parent = ''] = path.toLowerCase().split('/').reverse();
    const owners = labs.filter(({ stub }) =>
      Object.keys(stub).some((file) => file.toLowerCase() === name),
    );
    const lab = owners.find((each) => parent.startsWith(each.name));
    if (lab) named.push([lab, folderOf(path)]);
    else if (owners.length === 1) guessed.push([owners[0]!, folderOf(path)]);
  }
  // A helper in or around one lab's folder may have the name of another lab's file.
  const homes = [...new Map(named).values()];
  const apart = guessed.filter(
    ([, folder]) => !homes.some((home) => folder.startsWith(home) || home.startsWith(folder)),
  );
  if (named.length + apart.length > 0) return [...named, ...apart];
  // Loose files that identify no lab, such as `answers.ts` or a helper, belong to the open lab.
  return open && uploads.some(({ path }) => folderOf(path) === '' && TEXT.test(path))
    ? [[open, '']]
    : [];
};

/** Throws for any encoding but UTF-8 and marked UTF-16, because a guess could change letters unnoticed. */
const textOf = async (upload: Upload): Promise<string> => {
  const text = validText(new Uint8Array(await upload.read()));
  if (text === undefined) {
    throw new Error(
      `${upload.path} is not in the encoding UTF-8. Save it as UTF-8 in your editor.`,
    );
  }
  return text.replaceAll(/\r\n?/g, '\n');
};

const readFolder = async (
  lab: LabEntry,
  folder: string,
  uploads: readonly Upload[],
): Promise<FoundWork> => {
  const inside = uploads.filter(({ path }) => path.startsWith(folder));
  const texts = inside.filter(({ path }) => TEXT.test(path));
  if (
    texts.length > LIMITS.files ||
    texts.reduce((sum, { bytes }) => sum + bytes, 0) > LIMITS.kB * 1_000
  ) {
    throw new Error(
      `Lab ${lab.number} has more than ${LIMITS.files} files or ${LIMITS.kB} kB there. Import only the files that it needs.`,
    );
  }
  const known = [...Object.keys(lab.stub), SEED_FILE, SCHEDULES_FILE];
  const all: Record<string, string> = {};
  for (const upload of texts) {
    const typed = upload.path.slice(folder.length);
    const name = known.find((each) => each.toLowerCase() === typed.toLowerCase()) ?? typed;
    if (name in all)
      throw new Error(`Lab ${lab.number} has ${name} twice there. Import only one of them.`);
    all[name] = await textOf(upload);
  }
  const { [SEED_FILE]: seed = '', ...files } = all;
  const skipped = inside
    .filter(({ path }) => !TEXT.test(path))
    .map(({ path }) => path.slice(folder.length));
  return { lab, files, seed: seedInText(seed), skipped };
};

/**
 * @param open The lab that the page shows.
 * @throws Error with words for the learner, if there is no work, too much, or more than one version of a lab.
 */
export const findWork = async (
  chosen: readonly Upload[],
  labs: readonly LabEntry[],
  open?: LabEntry,
): Promise<readonly FoundWork[]> => {
  const uploads = learnersAmong(chosen);
  const folders = labFoldersOf(uploads, labs, open);
  if (folders.length === 0) {
    const { name, stub } = open ?? labs[0]!;
    throw new Error(
      `No work on a lab was found. Choose a download of this page, a folder such as ${name}, or files named ${Object.keys(stub).join(', ')}.`,
    );
  }
  const found = new Map<string, FoundWork>();
  for (const lab of labs) {
    const [folder, other] = new Set(
      folders.flatMap(([owner, path]) => (owner === lab ? path : [])),
    );
    if (folder === undefined) continue;
    if (other !== undefined)
      throw new Error(
        `Lab ${lab.number} is there twice, in ${folder} and in ${other}. Import only one of them.`,
      );
    if (found.has(folder))
      throw new Error(
        `These files are of two labs, ${found.get(folder)!.lab.number} and ${lab.number}. Import one lab at a time.`,
      );
    found.set(folder, await readFolder(lab, folder, uploads));
  }
  return [...found.values()];
};

/** An import replaces the files of the same names, and removes none. */
export const afterImport = (
  present: Folder,
  { files, seed = present.seed }: FoundWork,
): Folder => ({
  files: { ...present.files, ...files },
  seed,
  stub: present.stub,
});
