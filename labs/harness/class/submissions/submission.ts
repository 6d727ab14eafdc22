/**
 * Turns a student's submission (folders, archives, loose files or a git clone) into the files that `npm run grade`
 * grades.
 */
import path from 'node:path';
import type { Lab } from '#labs/catalog.ts';
import type { Submission } from '../document.ts';
import { isClone } from './clone.ts';
import type { FilesTime } from './commit.ts';
import { type LabsInClone, labsInClone } from './labs-in-clone.ts';
import { ARCHIVE } from './layout.ts';
import type { Upload } from './open.ts';
import { isStub } from './stubs.ts';
import { type TakenFiles, takeFiles } from './take-files.ts';

/** The graded files of a submission, with what its clones show about them. */
export interface Taken extends Omit<TakenFiles, 'files' | 'notes' | 'written'> {
  readonly submission: Submission;
  /** When the files that the student wrote for each lab were committed, if they lie in a clone. */
  readonly commitTimes?: ReadonlyMap<Lab, FilesTime>;
  readonly clones?: readonly LabsInClone[];
}

const kindOf = ({ path: place, name }: Upload): Submission['kind'] => {
  if (isClone(place)) return 'git';
  return ARCHIVE.test(name) ? 'zip' : 'folder';
};

/** Whether a student wrote something of a lab: a file differs from the stub's. */
export const isWritten = ({ files }: Pick<Submission, 'files'>, lab: Lab): boolean =>
  lab.files.some((file) => {
    const hash = files[`${lab.name}/${file}`];
    return hash !== undefined && !isStub(lab, file, hash);
  });

/**
 * Takes the files of these labs, and reads the history of each clone. A problem with a submission becomes a note or a
 * doubt (a warning that the points may be wrong), never an error.
 *
 * @param places the folders, archives and loose files that were handed in; empty if a student on the class list handed
 * in nothing
 * @param into an empty folder
 */
export const takeSubmission = async (
  places: readonly (string | Upload)[],
  into: string,
  labs: readonly Lab[],
): Promise<Taken> => {
  const uploads = places.map((each) =>
    typeof each === 'string' ? { path: each, name: path.basename(each) } : each,
  );
  const [first] = uploads;
  if (first === undefined) {
    const submission: Submission = { kind: 'folder', files: {}, notes: ['nothing was handed in'] };
    return { submission, folderOf: () => undefined, seedOf: () => undefined, doubtsOf: () => [] };
  }
  const { files, notes, written, ...taken } = await takeFiles(uploads, into, labs);
  const clones: LabsInClone[] = [];
  for (const folder of uploads.map((upload) => upload.path).filter(isClone))
    clones.push(
      await labsInClone(folder, { files, written }, path.join(into, '.git', `${clones.length}`)),
    );
  const handedIn = clones
    .flatMap(({ lastCommit }) => lastCommit ?? [])
    .sort()
    .at(-1);
  return {
    ...taken,
    submission: {
      kind: kindOf(first),
      ...(handedIn !== undefined && { handedIn }),
      files,
      notes: [...notes, ...clones.flatMap((clone) => clone.notes)],
    },
    commitTimes: new Map(clones.flatMap(({ times }) => [...times])),
    clones,
  };
};
