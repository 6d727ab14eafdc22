/** What is graded: a folder of a learner, the solution, or the reference's reading of the same parts. */
import { createHash } from 'node:crypto';
import path from 'node:path';
import type { Lab } from '#labs/catalog.ts';
import type { HostFiles } from './host.ts';
import type { Check } from '#checkpoint';
import type { LoadProblem } from './result.ts';
import { findExact, findSpelled } from './spelling.ts';

/** A change to the text of one file, made in memory: a mutant is an edit of the solution. */
export interface Edit {
  /** From the subject's base: `clock.ts`. */
  readonly file: string;
  /** Occurs exactly once. */
  readonly find: string;
  readonly replace: string;
}

/** An edit whose text does not occur exactly once. */
export class EditMismatch extends Error {
  override readonly name = 'EditMismatch';
}

export interface Subject {
  /** `lab-07-gossip-sync`. */
  readonly labName: string;
  /** Where its files are named from: a folder, or the project's root for the reference. */
  readonly base: string;
  /** The parts by name, `clock`, and their files from the base. */
  readonly parts: { readonly [name: string]: string };
  /** Folders whose files are under test; what they import from elsewhere is not. */
  readonly folders: readonly string[];
  /** Files in them that nobody is asked to write, and the kit's file that took the place of each. */
  readonly given: { readonly [file: string]: string };
  /** Imports what it likes: the reference. */
  readonly trusted: boolean;
  /** Whether the folder began with the first release, which asked other questions. */
  readonly isEarlier: boolean;
  readonly edits: readonly Edit[];
  /** Why `answers.ts` is not loaded with the code. */
  readonly answersProblem?: Required<LoadProblem>;
}

export const ANSWERS = 'answers.ts';
/** Helpers that came with a lab before `#given` had them: folders of that time hold or import them still. */
const givenOf = ({ name }: Lab) => ({
  'given.ts': 'labs/given.ts',
  'questions.ts': `labs/${name}/given.ts`,
});

const nameOf = (file: string) => file.replace(/\.ts$/, '');

const linkProblem = (file: string): LoadProblem => ({
  kind: 'import',
  reason: `${file} is a link out of the folder`,
});

/** Only the first release put `questions.ts` into a learner's folder, where `answers.ts` imported it. */
export const isEarlierFolder = (files: HostFiles, folder: string | undefined): boolean =>
  folder !== undefined &&
  (files.exists(path.join(folder, 'questions.ts')) ||
    files.readAscii(path.join(folder, ANSWERS)).includes('./questions.'));

/** The files of a folder. A missing one is a problem, and so is a link, unless it is the answers. */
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

/** The code alone. */
export const withoutAnswers = (subject: Subject): Subject => ({
  ...subject,
  parts: Object.fromEntries(Object.entries(subject.parts).filter(([, file]) => file !== ANSWERS)),
  edits: subject.edits.filter(({ file }) => file !== ANSWERS),
});

/** Why a check cannot be tried, if it needs an `answers.ts` that is not loaded. */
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
    Object.entries(files.referenceOf(lab)).map(([file, place]) => [nameOf(file), place]),
  ),
  folders: [...new Set(Object.values(files.referenceOf(lab)).map((place) => path.dirname(place)))],
  given: {},
  trusted: true,
  isEarlier: false,
  edits,
});

/**
 * The file of a part, as the subject names it: `clock.ts` of the reference is
 * `reference/layers/gossip/vector-clock.ts`.
 */
export const fileOf = ({ parts }: Subject, file: string): string => parts[nameOf(file)] ?? file;

/** Whether a file is under test; an absolute path. */
export const isUnderTest = ({ base, folders }: Subject, file: string): boolean =>
  folders.some((folder) => {
    const inside = path.relative(path.join(base, folder), file);
    return inside !== '' && !inside.startsWith('..') && !path.isAbsolute(inside);
  });

/** SHA-256 over names and texts, in the order of the names. */
export const hashOf = (texts: ReadonlyMap<string, string>): string => {
  const sorted = [...texts]
    .map(([name, text]) => [name.normalize(), text] as const)
    .sort(([left], [right]) => (left < right ? -1 : 1));
  return createHash('sha256').update(JSON.stringify(sorted)).digest('hex');
};
