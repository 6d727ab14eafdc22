/**
 * Selects the files of a student's submission that are graded, one version of each lab, and copies them into a clean
 * folder.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { LABS, type Lab } from '#labs/catalog.ts';
import { listed } from '../../context/layout.ts';
import { SEED_FILE, seedIn } from '../../context/seed.ts';
import { type Grade, readGrade, type Submission } from '../document.ts';
import { choose } from './choice.ts';
import { type File, reasonOf, shown, unreadable } from './contents.ts';
import { folderOf, isCalled, kitFilter, textOf } from './layout.ts';
import { openAll, type Upload } from './open.ts';
import { hashOf } from '#labs/harness/context/released-stubs.ts';
import { doubtsAbout, doubtsInKit, unplacedIn } from './unplaced.ts';
import { type Version, versionsIn } from './versions.ts';

/** Files that were taken out of a submission. */
export interface TakenFiles extends Pick<Submission, 'files' | 'notes'> {
  /** A clean folder with the graded files of a lab, or undefined if nothing was handed in for it. */
  readonly folderOf: (lab: Lab) => string | undefined;
  /** The seed of the questions that was handed in with a lab. Only a class without a class file uses it. */
  readonly seedOf: (lab: Lab) => string | undefined;
  /**
   * The doubts about a lab: reasons why its points may not be those that the student earned. Each sentence is also
   * among the notes.
   */
  readonly doubtsOf: (lab: Lab) => readonly string[];
  /** The notes that explain how a lab's files were taken, by lab. */
  readonly labNotes?: ReadonlyMap<Lab, readonly string[]>;
  /** The files of each lab whose text is not the stub's. */
  readonly written: ReadonlyMap<Lab, readonly File[]>;
  /** `reports/grade.json` in the submission: what the student saw. Marks never use it. */
  readonly reported?: Grade;
}

const REPORTED = /(?:^|\/)reports\/grade\.json$/;

const NAMED_MAX = 5;

/** Keeps only the first few of these sentences, because a hostile archive may cause thousands. */
const few = (sentences: readonly string[]): readonly string[] => {
  const all = [...new Set(sentences)];
  if (all.length <= NAMED_MAX) return all;
  return [...all.slice(0, NAMED_MAX), `${all[NAMED_MAX]} (further files are not named)`];
};

/** Writes a version and its seed into a clean folder. The result has a doubt for each file that failed. */
const copy = async (version: Version, all: readonly File[], into: string): Promise<Version> => {
  const texts = new Map([...version.added, ...version.handedIn]);
  const seeds = all.filter(
    (file) => folderOf(file) === version.folder && isCalled(file, SEED_FILE),
  );
  const seed = seeds.find((file) => file.path === version.folder + SEED_FILE) ?? seeds[0];
  const seedText = seed && (await textOf(seed));
  if (seedText !== undefined) texts.set(SEED_FILE, seedText);
  const doubts = [...version.doubts];
  mkdirSync(into, { recursive: true });
  for (const [name, text] of texts) {
    try {
      if (name.startsWith(`${SEED_FILE}/`)) throw new Error(`${SEED_FILE} must be a file`);
      mkdirSync(path.dirname(path.join(into, name)), { recursive: true });
      writeFileSync(path.join(into, name), text);
    } catch (error) {
      doubts.push(`${shown(version.folder + name)} cannot be copied: ${reasonOf(error)}`);
    }
  }
  return { ...version, doubts };
};

const reportedIn = async (files: readonly File[]): Promise<Grade | undefined> => {
  const file = files.find((each) => REPORTED.test(each.path));
  return file && readGrade((await textOf(file)) ?? '');
};

/** Why nothing is graded, for a submission without a file of these labs. */
const nothingIn = (files: readonly File[], labs: readonly Lab[], { name }: Upload): string => {
  const first = files.find((file) => !/(?:^|\/)\./.test(file.path)) ?? files[0];
  if (!first)
    return `the submission is empty: ${shown(name) || 'its folder'} has no file of the student`;
  const wanted =
    labs.length === 1 ? listed(labs[0]!.files) : `folders such as ${(labs[0] ?? LABS[0]!).name}`;
  return `no file of a lab was found: expected ${wanted}, found ${shown(first.path)}`;
};

/**
 * Copies the programs that a student wrote into a folder for each lab, and nothing else. A problem with a submission
 * becomes a note or a doubt, never an error.
 *
 * @param uploads at least one upload
 * @param into an empty folder
 */
export const takeFiles = async (
  uploads: readonly Upload[],
  into: string,
  labs: readonly Lab[],
): Promise<TakenFiles> => {
  using contents = await openAll(uploads);
  const all = contents.files;
  const isOfKit = kitFilter(all.map((file) => file.path));
  const own = all.filter((file) => !isOfKit(file.path));
  const ofKit = all.filter((file) => isOfKit(file.path));
  const versions = await versionsIn(own, all, labs);
  const unplaced = await unplacedIn(own, versions, labs);
  const refusals = own.flatMap((file) => (file.refusal ? unreadable(file, file.refusal) : []));
  const isFound = versions.some(({ lab }) => labs.some(({ name }) => name === lab.name));
  const whyNothing = refusals.length > 0 ? refusals : [nothingIn(own, labs, uploads[0]!)];

  const folders = new Map<Lab, string>();
  const written = new Map<Lab, readonly File[]>();
  const doubts = new Map<Lab, readonly string[]>();
  const labNotes = new Map<Lab, readonly string[]>();
  const files: { [name: string]: string } = {};
  const notes = [...few(refusals)];
  for (const lab of labs) {
    const folder = path.join(into, lab.name);
    const chosen = choose(
      versions.filter((version) => version.lab.name === lab.name),
      all,
    );
    const graded = chosen && (await copy(chosen, all, folder));
    if (graded) folders.set(lab, folder);
    written.set(lab, graded?.writtenFiles ?? []);
    for (const [name, text] of graded?.handedIn ?? []) files[`${lab.name}/${name}`] = hashOf(text);
    const reasons = few([
      ...(isFound ? (graded?.doubts ?? []) : whyNothing),
      ...doubtsAbout(lab, graded, unplaced),
      ...(graded?.written.length ? [] : await doubtsInKit(lab, ofKit)),
    ]);
    doubts.set(lab, reasons);
    labNotes.set(lab, few(graded?.notes ?? []));
    notes.push(...reasons, ...labNotes.get(lab)!);
  }

  const reported = await reportedIn(own);
  return {
    files,
    notes: [...new Set(notes)],
    folderOf: (lab) => folders.get(lab),
    seedOf: (lab) => (folders.has(lab) ? seedIn(folders.get(lab)!) : undefined),
    doubtsOf: (lab) => doubts.get(lab) ?? [],
    labNotes,
    written,
    ...(reported && { reported }),
  };
};
