/**
 * The grade document of `npm run grade`: one student's result for each lab, and the total. Every report and every table
 * is computed from it.
 *
 * It holds no path, no name of a computer, and no time except that of the submission. So two gradings of one submission
 * write the same bytes.
 */
import * as z from 'zod';
import type { Result } from '../grading/result.ts';
import { resultSchema } from './result-schema.ts';

const count = z.int().nonnegative();

const submission = z
  .object({
    kind: z.enum(['folder', 'zip', 'git']),
    handedIn: z.iso.datetime().exactOptional().meta({
      description:
        'From the class list, the commit or the platform, never from the times of files: ISO 8601, in UTC.',
    }),
    lateMinutes: count.exactOptional().meta({
      description:
        'Whole minutes after its date, for the lab with the most; absent if no lab is known to be late.',
    }),
    files: z.record(z.string(), z.string()).readonly().meta({
      description:
        'SHA-256 of each graded file, with LF at the end of lines, by its name: lab-07-gossip-sync/clock.ts.',
    }),
    notes: z.array(z.string()).readonly().meta({
      description: 'What a teacher should know, a sentence each.',
    }),
  })
  .readonly();

/** The schema of a stored document. Parsing drops the fields that later versions of the kit add. */
export const gradeSchema = z
  .object({
    schema: z.literal('murmuration/grade/1'),
    kit: z
      .object({
        version: z.string(),
        checks: z
          .string()
          .meta({ description: 'SHA-256 over everything that decides about points.' }),
      })
      .readonly(),
    class: z
      .string()
      .exactOptional()
      .meta({ description: 'The name of the class, if there is a class file.' }),
    student: z.string(),
    questions: z.enum(['class', 'own', 'submission']).meta({
      description:
        "Where the questions of answers.ts come from. class: the seed of the class and the student's name. own: the learner's own seed on this computer. submission: the seed that was handed in.",
    }),
    submission,
    complete: z.boolean().meta({
      description:
        'Every check was tried. A check that was not tried has the verdict environment and 0 points.',
    }),
    points: count,
    pointsMax: count,
    labs: z
      .array(resultSchema)
      .readonly()
      .meta({ description: 'One for each lab that was asked for, in their order.' }),
  })
  .readonly()
  .refine(({ labs, ...sum }) => isSum(sum, labs), {
    error: 'points and pointsMax are not the sums of the labs',
  });

/** What was handed in. */
export type Submission = z.infer<typeof submission>;

/** The results of one student. */
export type Grade = Omit<z.infer<typeof gradeSchema>, 'labs'> & {
  readonly labs: readonly Result[];
};

export interface Totals {
  readonly points: number;
  readonly pointsMax: number;
}

/** The sums of some labs or checks. Every total of every format comes from here. */
export const totalsOf = (parts: readonly Totals[]): Totals => ({
  points: parts.reduce((sum, { points }) => sum + points, 0),
  pointsMax: parts.reduce((sum, { pointsMax }) => sum + pointsMax, 0),
});

const isSum = (sum: Totals, labs: readonly Result[]): boolean => {
  const totals = totalsOf(labs.flatMap(({ checks }) => checks));
  return totals.points === sum.points && totals.pointsMax === sum.pointsMax;
};

/** The text of a stored document. */
export const writtenGrade = (grade: Grade): string => `${JSON.stringify(grade, undefined, 2)}\n`;

/** Parses a stored document. Returns undefined if the text is not a valid one. */
export const readGrade = (text: string): Grade | undefined => {
  try {
    return gradeSchema.safeParse(JSON.parse(text)).data;
  } catch {
    return undefined;
  }
};
