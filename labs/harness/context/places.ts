/**
 * The paths that commands use: the learner's files, the stub, the solution and the state. A clone has all of them in
 * one folder. This file also defines the subject, which is the code that a command grades.
 */
import { existsSync, statSync } from 'node:fs';
import { basename, isAbsolute, join, posix, relative, resolve } from 'node:path';
import { Fault } from '#contracts/faults.ts';
import { quoted } from '#reference/terminal/text.ts';
import { COURSE, MINE, ROOT } from '#start/built.mjs';
import type { Lab } from '../../catalog.ts';
import type { Sandbox } from './sandbox.ts';

export interface Places {
  /** The kit: its chapters, stubs and solutions. */
  readonly root: string;
  /** The course folder, which holds everything that belongs to the learner. */
  readonly course: string;
  /** The folder in which the command was typed. */
  readonly here: string;
  /** The folder with the state file, the attic (backups from `reset`) and the report of a defect in the kit. */
  readonly state: string;
  /** Where the class file can be: with the learner's files, or in a package that was made for a class. */
  readonly classFolders: readonly string[];
  learners(lab: Lab): string;
  stub(lab: Lab): string;
  solution(lab: Lab): string;
}

type Environment = { readonly [name: string]: string | undefined };

/** Returns the paths. Tests set MURMURATION_STATE and MURMURATION_LABS to put a learner's state and labs elsewhere. */
export const placesFor = ({
  MURMURATION_STATE: state = '.state',
  MURMURATION_LABS: labs,
}: Environment): Places => ({
  root: ROOT,
  course: COURSE,
  here: process.cwd(),
  state: resolve(COURSE, state),
  classFolders: labs === undefined ? [COURSE, ROOT] : [resolve(COURSE, labs)],
  learners: (lab) => resolve(COURSE, labs ?? MINE, lab.name),
  stub: (lab) => join(ROOT, 'labs', lab.name, 'stub'),
  solution: (lab) => join(ROOT, 'solutions', lab.name),
});

/** Whether the path is that folder, or lies in it at any depth. */
export const isBelow = (folder: string, path: string): boolean => {
  const way = relative(folder, path);
  return !/^\.\.(?:[/\\]|$)/.test(way) && !isAbsolute(way);
};

type Standpoint = Pick<Places, 'course' | 'here'>;

/** The path relative to the working directory, if both are in the course folder, or else the absolute path. */
const wayTo = ({ course, here }: Standpoint, path: string): string => {
  const isNear = isBelow(course, path) && isBelow(course, here);
  return (isNear ? relative(here, path) : path).replaceAll('\\', '/');
};

/** A path as people read it and can type it. The working directory itself is shown as `../NAME`. */
export const shown = (from: Standpoint, path: string): string =>
  wayTo(from, path) || `../${basename(path)}`;

/** The code that is graded, and its names. */
export interface Subject {
  /** `mine`, `solution`, `reference`, or the path as it was typed. */
  readonly name: string;
  /** undefined: the reference, which is no folder of its own. */
  readonly folder: string | undefined;
  /** The words that name it in a command: ` of ../x`; '' for the learner's own. */
  readonly words: string;
  /** The folder is a temporary copy of what a submission holds. */
  readonly isCopy?: boolean;
  /** The sandbox in which somebody else's code runs. */
  readonly sandbox?: Sandbox;
  /** Returns the path of a graded file as it is shown to the learner. */
  pathOf(file: string): string;
}

/** A subject that is one folder. */
export type FolderSubject = Subject & { readonly folder: string };

/** @param name The folder's name as it was typed. */
export const inFolder = (places: Places, name: string, folder: string): FolderSubject => ({
  name,
  folder,
  words: name === 'mine' ? '' : ` of ${quoted(name)}`,
  // `file` can be in another of the learner's labs, and is then relative to this lab's folder too.
  pathOf: (file) => posix.join(wayTo(places, folder), file),
});

/** Whether `of` names a path, and not the solution or the reference. */
export const isPath = (of: string | undefined): of is string =>
  of !== undefined && of !== 'solution' && of !== 'reference';

/** Whether this kit has the lab's reference. A handout lacks that of a lab on a protocol, and a lab may name none. */
export const hasReference = ({ reference }: Lab): boolean => {
  const files = Object.values(reference);
  return files.length > 0 && files.every((file) => existsSync(join(ROOT, file)));
};

/** The learner's own files of a lab. */
export const mineOf = (places: Places, lab: Lab): FolderSubject =>
  inFolder(places, 'mine', places.learners(lab));

/**
 * The folder that `of` names, the learner's own without it. Throws Fault `usage` if there is no such folder.
 */
export const subjectOf = (places: Places, lab: Lab, of: string | undefined): Subject => {
  if (of === undefined) return mineOf(places, lab);
  if (of === 'reference') {
    if (!hasReference(lab)) {
      throw new Fault(
        'usage',
        `this kit came without the reference of lab ${lab.number}. Your own files are graded by: npm run lab ${lab.number}`,
      );
    }
    const pathOf = (file: string): string => lab.reference[file] ?? file;
    return { name: of, folder: undefined, words: ' of reference', pathOf };
  }
  const folder = of === 'solution' ? places.solution(lab) : resolve(places.here, of);
  if (!existsSync(folder) || !statSync(folder).isDirectory()) {
    throw new Fault(
      'usage',
      of === 'solution'
        ? `this kit came without the solution of lab ${lab.number}`
        : `of: expected a folder with ${lab.files.join(', ')}, got ${of}`,
    );
  }
  const own = places.learners(lab);
  if (folder !== own && isBelow(folder, own)) {
    throw new Fault(
      'usage',
      `of: ${of} is not the folder of lab ${lab.number}. Your own files are graded by: npm run lab ${lab.number}`,
    );
  }
  // `mine` is the name of the learner's own files.
  return inFolder(places, of === 'mine' ? './mine' : of, folder);
};
