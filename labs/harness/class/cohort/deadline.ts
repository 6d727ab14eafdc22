/** Computes a student's deadline for a lab in `npm run grade cohort`, and compares times with it. */
import type { Lab } from '#labs/catalog.ts';
import type { ClassFile } from '../../context/class-file.ts';
import { listed } from '../../context/layout.ts';
import { dueOf, hasMarkingRules } from '../../context/schedule.ts';
import { inZone, offsetOf } from '../handout/due.ts';
import type { Entrant } from './entrants.ts';
import { moodleTime } from './worksheet.ts';

const MINUTE_MS = 60_000;
/** The length of a late day. */
export const DAY_MINUTES = 1440;

/** The zone of a lab's times that name none: that of the class, or else the offset of the lab's date, or else UTC. */
const zoneOf = (classFile: ClassFile | undefined, lab: Lab): string =>
  classFile?.timeZone ?? offsetOf(dueOf(classFile, lab) ?? 'Z')!.replace('Z', 'UTC');

/** Names the zones of these labs: `Europe/Berlin`, or `UTC+01:00 and UTC+02:00`. */
export const zonesText = (classFile: ClassFile | undefined, labs: readonly Lab[]): string =>
  listed([...new Set(labs.map((lab) => zoneOf(classFile, lab).replace(/^(?=[+-])/, 'UTC')))]);

/** Gives a time from a table its offset. The zone of the marking computer never matters. */
export const classTime = (
  time: string | undefined,
  classFile: ClassFile | undefined,
  lab: Lab,
): string | undefined => time && inZone(time, zoneOf(classFile, lab));

/** Whether the list or the decisions have a time without a zone for this student. */
export const hasLocalTime = ({ student, decisions = [] }: Entrant): boolean =>
  [
    student.handedIn,
    student.due,
    moodleTime(student.worksheet?.submitted),
    moodleTime(student.worksheet?.extension),
    ...decisions.map(({ due }) => due),
  ].some((time) => time && !offsetOf(time));

/** The latest of these times, which must have offsets. */
export const latest = (times: readonly (string | undefined)[]): string | undefined =>
  times
    .filter((time) => time !== undefined)
    .sort((left, right) => Date.parse(right) - Date.parse(left))[0];

/** The minutes by which a time misses a deadline, or 0. Seconds are ignored, so the deadline's whole minute is in time. */
export const minutesAfter = (due: string | undefined, time: string): number => {
  const minuteOf = (text: string): number => Math.floor(Date.parse(text) / MINUTE_MS);
  return due ? Math.max(0, minuteOf(time) - minuteOf(due)) : 0;
};

/** Whether a time meets a deadline. Without a deadline, every time does. */
export const isInTime = (due: string | undefined, time: string): boolean =>
  minutesAfter(due, time) === 0;

/** The number of started periods of 24 hours. Punctual work has the day 0. */
export const lateDayOf = (lateMinutes: number): number => Math.ceil(lateMinutes / DAY_MINUTES);

/** Whether there is a deadline, and work that came now would still meet it. */
export const isPending = (due: string | undefined): boolean =>
  due !== undefined && isInTime(due, new Date(Date.now()).toISOString());

/** The end of a student's longest extension for a lab in the table of decisions. */
export const extensionOf = (
  { decisions = [] }: Entrant,
  classFile: ClassFile | undefined,
  lab: Lab,
): string | undefined =>
  latest(
    decisions
      .filter(({ labs }) => labs.includes(lab))
      .map(({ due }) => classTime(due, classFile, lab)),
  );

/**
 * Returns a student's own deadline for a lab. If lateness can cost points, an extension never makes the deadline
 * earlier.
 */
export const deadlineOf = (
  entrant: Entrant,
  classFile: ClassFile | undefined,
  lab: Lab,
): string | undefined => {
  const { student } = entrant;
  const inList = student.due ?? moodleTime(student.worksheet?.extension);
  const own = extensionOf(entrant, classFile, lab) ?? classTime(inList, classFile, lab);
  const ofClass = dueOf(classFile, lab);
  return hasMarkingRules(classFile) ? latest([own, ofClass]) : (own ?? ofClass);
};
