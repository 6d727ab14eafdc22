/**
 * The types of a graded class in `npm run grade cohort`, and the functions that compute its marks and notes. The
 * teacher's pages and tables are built from them.
 */
import { createHash } from 'node:crypto';
import type { Lab } from '#labs/catalog.ts';
import type { ClassFile } from '#labs/harness/context/class-file.ts';
import { listed } from '../../context/layout.ts';
import type { Grade } from '../document.ts';
import type { PageOptions } from '../formats/html.ts';
import type { Taken } from '../submissions/submission.ts';
import { type Adjustment, lateSentences, lessPenalty } from './adjustments.ts';
import { labsOverridden, rounded } from './decisions.ts';
import type { Entrant } from './entrants.ts';
import type { Flag } from './flags.ts';

export interface GradedStudent extends Entrant, Pick<Taken, 'folderOf' | 'reported'> {
  /** The result of the checks, with the raw points. */
  readonly grade: Grade;
  /** One adjustment for each lab of `grade`. */
  readonly adjustments: readonly Adjustment[];
  readonly flags: readonly Flag[];
  /** The raw points of each lab that the student has begun, and that does not count before its date. */
  readonly earlyPoints?: ReadonlyMap<Lab, number>;
}

/** Whether the teacher has set some of a student's points. */
export const isOverridden = ({ decisions = [] }: GradedStudent): boolean =>
  decisions.some(({ points }) => points !== undefined);

const weightedSum = ({ adjustments }: GradedStudent, valueAt: (place: number) => number): number =>
  adjustments.reduce((sum, { weight }, place) => sum + weight * valueAt(place), 0);

/**
 * Returns a lab's points before its weight is applied. An override of several labs gives each of them the same points.
 */
const pointsAt = (graded: GradedStudent, place: number): number => {
  const adjustment = graded.adjustments[place]!;
  const override = graded.decisions?.find((each) => labsOverridden(each).includes(adjustment.lab));
  if (!override) return lessPenalty(graded.grade.labs[place]!.points, adjustment.penaltyPercent);
  return (
    override.points! / (override.namesLabs ? override.labs.length : weightedSum(graded, () => 1))
  );
};

/**
 * A student's mark for a lab, with its penalty or the teacher's override, or the weighted sum of all labs. It is empty,
 * and not 0, while a flag leaves the points in doubt.
 */
export const markOf = (graded: GradedStudent, lab?: Lab): number | undefined => {
  const empty = graded.flags.flatMap(({ empties = [] }) => empties);
  if (lab ? empty.includes(lab) : empty.length > 0) return undefined;
  if (!lab) return rounded(weightedSum(graded, (place) => pointsAt(graded, place)));
  return rounded(
    pointsAt(
      graded,
      graded.adjustments.findIndex((each) => each.lab === lab),
    ),
  );
};

/** The highest possible mark. */
export const markMaxOf = (graded: GradedStudent): number =>
  rounded(weightedSum(graded, (place) => graded.grade.labs[place]!.pointsMax));

/** Returns the points of the checks, for a lab or for all labs. Returns undefined whenever the mark is empty. */
export const rawPointsOf = (graded: GradedStudent, lab?: Lab): number | undefined => {
  if (markOf(graded, lab) === undefined) return undefined;
  return (graded.grade.labs.find((result) => result.lab === lab?.number) ?? graded.grade).points;
};

/**
 * Explains to the student how a mark with weights or penalties was calculated. Returns nothing if the teacher has set
 * the whole mark.
 */
export const sumSentences = (graded: GradedStudent): string[] => {
  const { adjustments, decisions = [], grade } = graded;
  const isSet = decisions.some(({ points, namesLabs }) => points !== undefined && !namesLabs);
  if (
    isSet ||
    adjustments.every(({ weight, penaltyPercent }) => weight === 1 && penaltyPercent === 0)
  )
    return [];
  const parts = adjustments.map(
    ({ lab, weight }) =>
      `${weight === 1 ? '' : `${weight} × `}${markOf(graded, lab)} for lab ${lab.number}`,
  );
  return [
    `Raw points: ${grade.points} of ${grade.pointsMax}. Mark: ${parts.join(' + ')} = ${markOf(graded)} of ${markMaxOf(graded)}.`,
  ];
};

/** Returns the mark and the notes for a student's page. They never include the teacher's reason. */
export const pageOptionsOf = (graded: GradedStudent): PageOptions => {
  const points = markOf(graded);
  if (points === undefined) {
    const note = 'A teacher has to look at this. The points below may be incomplete.';
    return { mark: null, notes: [note, ...lateSentences(graded.adjustments)] };
  }
  const note = 'Your teacher has set this mark. The points below are those of the checks.';
  return {
    mark: { points, pointsMax: markMaxOf(graded) },
    notes: [
      ...(isOverridden(graded) ? [note] : []),
      ...lateSentences(graded.adjustments),
      ...sumSentences(graded),
    ],
  };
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
  /** The highest possible mark, if it has changed too. */
  readonly pointsMax?: { readonly before: number; readonly after: number };
  /** The two marks as they are uploaded, if the platform has another scale. */
  readonly grade?: {
    readonly platform: string;
    readonly before: number;
    readonly after: number;
    readonly max: number;
  };
}

export interface Cohort {
  /** The class file, if there is one. */
  readonly class?: ClassFile;
  /** The labs that count. */
  readonly labs: readonly Lab[];
  /** The labs that will count after their dates. */
  readonly earlyLabs?: readonly Lab[];
  /** The students, sorted by name. */
  readonly students: readonly GradedStudent[];
  /** Submissions without a student: a file or folder of each, and a sentence with the reason. */
  readonly strays?: readonly { readonly file: string; readonly text: string }[];
  readonly changes?: readonly Change[];
  /** Whether tables have `;` between the columns, for spreadsheets in German, French and other languages. */
  readonly withSemicolon?: boolean;
}

/** Matches a folder name that every operating system allows, except for the reserved device names of Windows. */
const ALLOWED = /^[\p{L}\p{N}](?:[\p{L}\p{M}\p{N} _.@+'-]{0,60}[\p{L}\p{M}\p{N}_])?$/u;
const DEVICE = /^(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$)/i;

/**
 * Returns the name of a student's folder under `students/`. It is the student's name if a folder can have that name,
 * and otherwise a simplified name with a hash.
 */
export const folderNameOf = (name: string): string => {
  const composed = name.normalize('NFC').trim();
  if (ALLOWED.test(composed) && !DEVICE.test(composed)) return composed;
  const mark = createHash('sha256').update(composed).digest('hex').slice(0, 8);
  const letters = /^.{0,40}/u.exec(composed.replaceAll(/[^\p{L}\p{N}]+/gu, '-'))![0];
  return `_${letters}-${mark}`;
};
