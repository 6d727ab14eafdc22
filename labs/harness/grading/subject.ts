/**
 * Defines the subject: the set of source files that is graded. A subject is a learner's folder, the solution, or the
 * files of the reference that implement the same parts. A part is one file of a lab, with its exports.
 */
import { createHash } from 'node:crypto';
import path from 'node:path';
import type { Lab } from '#labs/catalog.ts';
import type { HostFiles } from './host.ts';
import type { Check } from '#checkpoint';
import type { LoadProblem } from './result.ts';
import { findExact, findSpelled } from './spelling.ts';

/** A change to the text of one file, made in memory: a mutant is an edit of the solution. */
export interface Edit {
  /** The path relative to the subject's `base`: `clock.ts`. */
  readonly file: string;
  /** The text to replace. It must occur exactly once. */
  readonly find: string;
  readonly replace: string;
}

/** The error for an edit whose `find` text does not occur exactly once. */
export class EditMismatch extends Error {
  override readonly name = 'EditMismatch';
}

export interface Subject {
  /** The name of the lab's folder: `lab-07-gossip-sync`. */
  readonly labName: string;
  /** The folder that the subject's paths are relative to: the graded folder, or the kit's root for the reference. */
  readonly base: string;
  /** The file of each part, relative to `base`, by the part's name, such as `clock`. */
  readonly parts: { readonly [name: string]: string };
  /** The folders whose files are under test. Files imported from other folders are not under test. */
  readonly folders: readonly string[];
  /**
   * The helper files that the learner does not write, each with the kit's file that is used if the helper is missing.
   */
  readonly given: { readonly [file: string]: string };
  /** Whether the code may import anything. Only the reference may. */
  readonly trusted: boolean;
  /** Whether the folder was created by the first release, which asked different questions. */
  readonly isEarlier: boolean;
  readonly edits: readonly Edit[];
  /** The reason why `answers.ts` is not loaded with the code. */
  readonly answersProblem?: Required<LoadProblem>;
}

export const ANSWERS = 'answers.ts';
/** Maps the helper files that came with a lab before `#given` existed. Older folders still contain or import them. */
const givenOf = ({ name }: Lab) => ({
  'given.ts': 'labs/given.ts',
  'questions.ts': `labs/${name}/given.ts`,
});

const nameOf = (file: string) => file.replace(/\.ts$/, '');

const linkProblem = (file: string): LoadProblem => ({
  kind: 'import',
  reason: `${file} is a link out of the folder`,
});

/** Detects a folder from the first release. Only that release added `questions.ts`, which `answers.ts` imported. */
export const isEarlierFolder = (files: HostFiles, folder: string | undefined): boolean =>
  folder !== undefined &&
  (files.exists(path.join(folder, 'questions.ts')) ||
    files.readTextOrEmpty(path.join(folder, ANSWERS)).includes('./questions.'));

/**
 * Returns the subject for a folder, or a problem if a lab file is missing or is a symbolic link out of the folder. For
 * `answers.ts`, neither case prevents grading the code.
 */
export const folderSubject = (
  files: HostFiles,
  lab: Lab,
  folder: string,
  edits: readonly Edit[] = [],
): Subject | LoadProblem => {
  if (!files.exists(folder)) return { kind: 'import', reason: 'the folder is not there' };
  const base = files.realPath(folder);
  const isThere = (file: string) => findExact(files, base, file) !== undefined;
  const isElsewhere = (file: string) =>
    path.dirname(files.realPath(path.join(base, file))) !== base;
  const missing = lab.files.find((file) => file !== ANSWERS && !isThere(file));
  if (missing !== undefined) {
    const other = findSpelled(files, base, missing);
    const is = other === undefined ? '' : ` (${path.basename(other)} is)`;
    return { kind: 'import', reason: `${missing} is not there${is}` };
  }
  const present = lab.files.filter(isThere);
  const links = present.filter(isElsewhere);
  const linked = links.find((file) => file !== ANSWERS);
  if (linked !== undefined) return linkProblem(linked);
  const parts = Object.fromEntries(present.map((file) => [nameOf(file), file]));
  return {
    labName: lab.name,
    base,
    parts,
    folders: ['.'],
    given: givenOf(lab),
    trusted: false,
    isEarlier: isEarlierFolder(files, base),
    edits,
    ...(links.includes(ANSWERS) && {
      answersProblem: { ...linkProblem(ANSWERS), where: { file: ANSWERS, line: 1 } },
    }),
  };
};

/** Returns the subject without `answers.ts`. */
export const withoutAnswers = (subject: Subject): Subject => ({
  ...subject,
  parts: Object.fromEntries(Object.entries(subject.parts).filter(([, file]) => file !== ANSWERS)),
  edits: subject.edits.filter(({ file }) => file !== ANSWERS),
});

/** Returns the reason why a check cannot run, if the check needs `answers.ts` and that file failed to load. */
export const answersProblemFor = (
  { answersProblem }: Subject,
  { verb, place }: Check,
): Subject['answersProblem'] =>
  verb !== 'implement' || place.file === ANSWERS ? answersProblem : undefined;

export const referenceSubject = (
  files: HostFiles,
  lab: Lab,
  edits: readonly Edit[] = [],
): Subject => ({
  labName: lab.name,
  base: files.root,
  parts: Object.fromEntries(
    Object.entries(lab.reference).map(([file, place]) => [nameOf(file), place]),
  ),
  folders: [...new Set(Object.values(lab.reference).map((place) => path.dirname(place)))],
  given: {},
  trusted: true,
  isEarlier: false,
  edits,
});

/**
 * Returns the subject's path for a lab file. For the reference, `clock.ts` is
 * `reference/layers/gossip/vector-clock.ts`.
 */
export const fileOf = ({ parts }: Subject, file: string): string => parts[nameOf(file)] ?? file;

/** Returns whether the file at this absolute path is under test. */
export const isUnderTest = ({ base, folders }: Subject, file: string): boolean =>
  folders.some((folder) => {
    const inside = path.relative(path.join(base, folder), file);
    return inside !== '' && !inside.startsWith('..') && !path.isAbsolute(inside);
  });

/** Returns the SHA-256 hash of the file names and texts, sorted by name. */
export const hashOf = (texts: ReadonlyMap<string, string>): string => {
  const sorted = [...texts]
    .map(([name, text]) => [name.normalize(), text] as const)
    .sort(([left], [right]) => (left < right ? -1 : 1));
  return createHash('sha256').update(JSON.stringify(sorted)).digest('hex');
};
