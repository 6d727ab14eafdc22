/** The files of everybody in a class, and which labs they worked on. */
import path from 'node:path';
import { Fault } from '#contracts/faults.ts';
import { LABS, type Lab } from '#labs/catalog.ts';
import { isWritten, type Taken, takeSubmission } from '../submissions/submission.ts';
import type { Owner } from './owners.ts';

/** A student with the files that are graded. */
export interface Entrant {
  readonly student: Owner;
  readonly taken: Taken;
}

export interface Entrants {
  readonly entrants: readonly Entrant[];
  readonly labs: readonly Lab[];
}

/**
 * Takes the files of these labs, or else of all labs that somebody worked on. Throws Fault `usage` if there are none.
 *
 * @param into an empty folder
 */
export const takeAll = async (
  owners: readonly Owner[],
  labs: readonly Lab[] | undefined,
  into: string,
): Promise<Entrants> => {
  const take = async (wanted: readonly Lab[]): Promise<Entrants> => {
    const entrants: Entrant[] = [];
    for (const [number, student] of owners.entries()) {
      const folder = path.join(into, `${wanted.length} labs`, String(number));
      entrants.push({ student, taken: await takeSubmission(student.places, folder, wanted) });
    }
    return { entrants, labs: wanted };
  };
  if (labs) return take(labs);
  const all = await take(LABS);
  const worked = LABS.filter((lab) =>
    all.entrants.some(({ taken }) => isWritten(taken.submission, lab)),
  );
  if (worked.length === 0) {
    throw new Fault('usage', 'nobody wrote anything of a lab: name the labs, such as labs 07,08');
  }
  // The files and notes of other labs would be in the results.
  return worked.length === LABS.length ? all : take(worked);
};
