/**
 * A learner's work on one lab of the workbench, as an immutable value, with the functions that create it, replace it,
 * and merge it with the work of another tab.
 */
import { hash } from 'node:crypto';
import { isTestFile } from '../../harness/context/own-tests.ts';
import { hashOf, isReleasedStub } from '../../harness/context/released-stubs.ts';
import { SCHEDULES_FILE } from '../../harness/world/schedules-file.ts';
import type { Texts } from '../grader/protocol.ts';

export interface Folder {
  readonly files: Texts;
  /** The seed of the questions. In a class, the student's name takes its place. */
  readonly seed: string;
  /** The hash of the stub that the learner last knew of. */
  readonly stub: string;
}

export interface Work extends Folder {
  /** The folder before the last reset or import. */
  readonly earlier?: Folder | undefined;
}

export const hashOfTexts = (texts: Texts): string =>
  hash('sha256', JSON.stringify(texts)).slice(0, 12);

export const freshWork = (stub: Texts, seed: string): Work => ({
  files: stub,
  seed,
  stub: hashOfTexts(stub),
});

const namesIn = (...all: readonly Texts[]): string[] => [...new Set(all.flatMap(Object.keys))];

/** Lists the files whose texts differ, or which only one side has. */
export const differences = (left: Texts, right: Texts): string[] =>
  namesIn(left, right).filter((name) => left[name] !== right[name]);

/** Lists the files that differ from the stub, without those that are the stub of an earlier release. */
export const writtenIn = (files: Texts, stub: Texts): string[] =>
  differences(files, stub).filter((name) => !isReleasedStub(hashOf(files[name] ?? '')));

/** Tests do not count, because the terminal puts an example into each folder. */
export const isBegun = ({ files }: Folder, stub: Texts): boolean =>
  writtenIn(files, stub).some((name) => !isTestFile(name));

const RESCUED = /\.rescued-\d+\.txt$/;

/**
 * Returns the work with a new text for one file. A rescued file and the file of schedules are removed when they are
 * empty.
 */
export const edited = (work: Work, file: string, text: string): Work => {
  const files = { ...work.files, [file]: text };
  if (text === '' && (RESCUED.test(file) || file === SCHEDULES_FILE)) delete files[file];
  return { ...work, files };
};

/** Returns whether `next` lacks something that the learner wrote: a text, or the questions that they answered. */
export const losesWork = (present: Folder, stub: Texts, next: Folder): boolean =>
  writtenIn(present.files, stub).some(
    (name) =>
      present.files[name] !== next.files[name] ||
      (name === 'answers.ts' && present.seed !== next.seed),
  );

/** Keeps the present folder as the earlier copy. A replacement that loses no work does not push that copy out. */
export const replaced = ({ earlier, ...present }: Work, stub: Texts, next: Folder): Work => ({
  ...next,
  earlier: !earlier || losesWork(present, stub, next) ? present : earlier,
});

/** As in the terminal, a reset leaves the learner's own schedules and tests alone. */
const stays = (name: string): boolean => name === SCHEDULES_FILE || isTestFile(name);

const only = (files: Texts, isWanted: (name: string) => boolean): Texts =>
  Object.fromEntries(Object.entries(files).filter(([name]) => isWanted(name)));

export const afterReset = ({ files, seed }: Folder, stub: Texts): Folder => ({
  ...freshWork(stub, seed),
  files: { ...stub, ...only(files, stays) },
});

/**
 * Updates a folder to this stub. An untouched older stub is replaced. Any other folder gets only the files that it
 * lacks.
 */
export const withStub = (folder: Folder, stub: Texts): Folder =>
  hashOfTexts(only(folder.files, (name) => !stays(name))) === folder.stub || !isBegun(folder, stub)
    ? afterReset(folder, stub)
    : { ...folder, files: { ...stub, ...folder.files } };

export const swapped = ({ earlier, ...present }: Work): Work =>
  earlier ? { ...earlier, earlier: present } : present;

/** Lists the files that hold a text which would otherwise have been overwritten. */
export const rescuedIn = ({ files }: Folder): string[] =>
  Object.keys(files).filter((name) => RESCUED.test(name));

export const withRescued = (files: Texts, name: string, text: string): Texts => {
  let number = 1;
  while (`${name}.rescued-${number}.txt` in files) number++;
  return { ...files, [`${name}.rescued-${number}.txt`]: text };
};

/** A three-way merge, file by file. If both sides have changed a file, ours keeps the name and theirs is rescued. */
export const merged = (base: Work, ours: Work, theirs: Work): Work => {
  const pick = <Value>(read: (work: Work) => Value): Value =>
    read(ours) === read(base) ? read(theirs) : read(ours);
  const entries = namesIn(theirs.files, ours.files).map((name) => [
    name,
    pick(({ files }) => files[name]),
  ]);
  let files = Object.fromEntries(entries.filter(([, text]) => text !== undefined)) as Texts;
  for (const [name, text] of Object.entries(theirs.files)) {
    if (text !== base.files[name] && text !== files[name]) files = withRescued(files, name, text);
  }
  return {
    files,
    seed: pick(({ seed }) => seed),
    stub: pick(({ stub }) => stub),
    earlier: pick(({ earlier }) => earlier),
  };
};
