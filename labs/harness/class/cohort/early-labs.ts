/** Keeps the labs whose dates have not come out of the marks of `npm run grade cohort`. They are graded all the same. */
import type { Lab } from '#labs/catalog.ts';
import { dueOf } from '../../context/schedule.ts';
import { isPending } from './deadline.ts';
import type { Entrants } from './entrants.ts';
import type { Flag } from './flags.ts';

/**
 * The same class, with the labs that wait for their dates. A worksheet of Moodle belongs to one assignment, so with a
 * single lab it names that lab.
 *
 * @param areLabsNamed Whether the teacher has named the labs. None of them waits then.
 */
export const withEarlyLabs = (all: Entrants, areLabsNamed: boolean): Entrants => {
  const { labs, classFile, entrants } = all;
  if (areLabsNamed || (labs.length === 1 && entrants[0]?.student.worksheet)) return all;
  const earlyLabs = labs.filter((lab) => isPending(dueOf(classFile, lab)));
  return earlyLabs.length === labs.length ? { ...all, isPreview: true } : { ...all, earlyLabs };
};

/** The same class with only the labs that count now. */
export const withoutEarlyLabs = (all: Entrants): Entrants => ({
  ...all,
  labs: all.labs.filter((lab) => !all.earlyLabs?.includes(lab)),
});

/** Flags a student's work on labs that wait for their dates. */
export const earlyFlags = (earlyPoints: ReadonlyMap<Lab, number>): Flag[] =>
  [...earlyPoints].map(([{ number }, points]) => ({
    kind: 'early',
    text: `lab ${number} has ${points} points so far, and counts after its date`,
  }));
