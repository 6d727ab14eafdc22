/** A class after grading: what the pages and tables of a teacher are made of. */
import { createHash } from 'node:crypto';
import type { Lab } from '#labs/catalog.ts';
import type { ClassFile } from '#labs/harness/context/class-file.ts';
import { listed } from '../../context/layout.ts';
import type { Grade } from '../document.ts';
import type { PageOptions } from '../formats/html.ts';
import type { Taken } from '../submissions/submission.ts';
import { labsOverridden, rounded } from './decisions.ts';
import type { Entrant } from './entrants.ts';
import type { Flag } from './flags.ts';

export interface GradedStudent extends Entrant, Pick<Taken, 'folderOf' | 'reported'> {
  readonly grade: Grade;
  readonly flags: readonly Flag[];
}

/** Whether the teacher has set some of a student's points. */
export const isOverridden = ({ decisions = [] }: GradedStudent): boolean =>
  decisions.some(({ points }) => points !== undefined);

/** An override of several labs is shared equally among them, so that the labs add up to the mark. */
const pointsOf = (
  { decisions = [] }: GradedStudent,
  { lab, points }: Grade['labs'][number],
): number => {
  const override = decisions.find((each) =>
    labsOverridden(each).some(({ number }) => number === lab),
  );
  return override ? override.points! / override.labs.length : points;
};

/**
 * A student's mark for a lab, or for all of them, with the teacher's overrides. It is empty, and not 0, while a flag
 * leaves the points in doubt.
 */
export const markOf = (graded: GradedStudent, lab?: Lab): number | undefined => {
  const empty = graded.flags.flatMap(({ empties = [] }) => empties);
  if (lab ? empty.includes(lab) : empty.length > 0) return undefined;
  const results = graded.grade.labs.filter((result) => !lab || result.lab === lab.number);
  return rounded(results.reduce((sum, result) => sum + pointsOf(graded, result), 0));
};

/** What a student's page says if the mark is not the sum of the checks. It never gives the teacher's reason. */
export const pageOptionsOf = (graded: GradedStudent): PageOptions => {
  const mark = markOf(graded);
  if (mark === undefined) {
    return {
      mark: null,
      note: 'A teacher has to look at this. The points below may be incomplete.',
    };
  }
  const note = 'Your teacher has set this mark. The points below are those of the checks.';
  return isOverridden(graded) ? { mark, note } : {};
};

/** The reasons for an empty mark. */
export const whyEmpty = ({ flags }: GradedStudent): readonly string[] =>
  flags.filter(({ empties = [] }) => empties.length > 0).map(({ text }) => text);

/** A student's team, which their own page does not name, and the notes of the result that no flag repeats. */
export const plainNotes = ({ grade, flags, partners }: GradedStudent): readonly string[] => [
  ...(partners.length > 0 ? [`handed in with ${listed(partners.map(({ name }) => name))}`] : []),
  ...grade.submission.notes.filter((note) => !flags.some(({ text }) => text.startsWith(note))),
];

/** Everything that a teacher should know about a mark. */
export const notesOf = (graded: GradedStudent): readonly string[] => [
  ...new Set([...plainNotes(graded), ...graded.flags.map(({ text }) => text)]),
];

/** A mark that differs from that of the last run, or whose causes do. An empty mark is null. */
export interface Change {
  readonly student: string;
  readonly before: number | null;
  readonly after: number | null;
  readonly causes: readonly string[];
}

export interface Cohort {
  /** The class file, if there is one. */
  readonly class?: ClassFile;
  readonly labs: readonly Lab[];
  /** In the order of the names. */
  readonly students: readonly GradedStudent[];
  /** Submissions without a student: a file or folder of each, and a sentence with the reason. */
  readonly strays?: readonly { readonly file: string; readonly text: string }[];
  readonly changes?: readonly Change[];
  /** Tables with `;` between the columns, for spreadsheets in German, French and other languages. */
  readonly withSemicolon?: boolean;
}

/** Every system allows such a name for a folder, except the names of old devices of Windows. */
const ALLOWED = /^[\p{L}\p{N}](?:[\p{L}\p{M}\p{N} _.@+'-]{0,60}[\p{L}\p{M}\p{N}_])?$/u;
const DEVICE = /^(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$)/i;

/**
 * The folder of a student under `students/`: the name itself, if a folder can have it. Other names get other folders.
 */
export const folderNameOf = (name: string): string => {
  const composed = name.normalize('NFC').trim();
  if (ALLOWED.test(composed) && !DEVICE.test(composed)) return composed;
  const mark = createHash('sha256').update(composed).digest('hex').slice(0, 8);
  const letters = /^.{0,40}/u.exec(composed.replaceAll(/[^\p{L}\p{N}]+/gu, '-'))![0];
  return `_${letters}-${mark}`;
};
