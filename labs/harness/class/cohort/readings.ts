/**
 * Records what each student's repository holds at the first run of `npm run grade cohort` after a deadline. Students
 * can set the time of a commit, so a later run uses these records to find work that was backdated.
 */
import type { Lab } from '#labs/catalog.ts';
import { deadlineOf, isInTime } from './deadline.ts';
import type { Entrant, Entrants } from './entrants.ts';
import type { Reading } from './history.ts';
import { isTimedByGit } from './lateness.ts';

/**
 * The student's extensions for a lab. A reading stops counting when they change, because the teacher has then decided
 * about the time.
 */
const extensionsOf = ({ decisions = [] }: Entrant, lab: Lab): string =>
  decisions
    .flatMap(({ labs, due }) => (due && labs.includes(lab) ? due : []))
    .sort()
    .join();

/**
 * Returns the class with the readings of earlier runs that apply to each student, and all readings to store, including
 * the new ones of this run.
 */
export const withReadings = async (
  all: Entrants,
  earlier: readonly Reading[],
): Promise<{ readonly entrants: Entrants; readonly readings: Reading[] }> => {
  const now = new Date(Date.now()).toISOString();
  const byStudent = Map.groupBy(earlier, ({ student }) => student);
  const readings = [...earlier];
  const entrants: Entrant[] = [];
  for (const entrant of all.entrants) {
    const student = entrant.student.name;
    const from = entrant.own.flatMap(({ delivery }) => delivery.files).join();
    const applying = new Map<Lab, Reading>();
    const labs: Reading['labs'] = {};
    for (const lab of all.labs.filter((each) => isTimedByGit(entrant, all, each))) {
      const due = deadlineOf(entrant, all.classFile, lab);
      const extensions = extensionsOf(entrant, lab);
      const reading = byStudent
        .get(student)
        ?.find(
          (each) =>
            each.from === from && each.labs[lab.number] === extensions && !isInTime(due, each.time),
        );
      if (reading) applying.set(lab, reading);
      else if (!isInTime(due, now)) labs[lab.number] = extensions;
    }
    entrants.push({ ...entrant, readings: applying });
    if (Object.keys(labs).length === 0) continue;
    const times = await Promise.all(entrant.taken.clones!.map((clone) => clone.firstTimes()));
    if (times.includes(undefined)) continue;
    const blobs = Object.fromEntries(times.flatMap((each) => Object.entries(each!)));
    readings.push({ student, from, time: now, labs, blobs });
  }
  return { entrants: { ...all, entrants }, readings };
};
