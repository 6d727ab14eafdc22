/**
 * Computes how late each lab of a student is, and the penalty, for `npm run grade cohort`. The first available of these
 * times counts: the time in the teacher's list, the platform's time, and the time of the commits of the lab's own
 * files. Lateness that is in doubt costs no points.
 */
import type { Lab } from '#labs/catalog.ts';
import type { ClassFile } from '../../context/class-file.ts';
import type { Penalty } from '../../context/schedule-text.ts';
import { dueOf, hasMarkingRules } from '../../context/schedule.ts';
import { lateText } from '../formats/told.ts';
import type { FilesTime } from '../submissions/commit.ts';
import { isWritten } from '../submissions/submission.ts';
import type { Entrant, Entrants, Lateness } from './entrants.ts';
import { moodleMinutesLate, moodleTime } from './worksheet.ts';

const MINUTE_MS = 60_000;
const DAY_MINUTES = 1440;

type Setting = Pick<Entrants, 'labs' | 'classFile'>;

const IN_TIME: Lateness = { lateMinutes: 0 };

const unknown = (reason: string): Lateness => ({
  lateMinutes: 0,
  doubt: `the time is not known: ${reason}`,
});

const latest = (times: readonly (string | undefined)[]): string | undefined =>
  times
    .filter((time) => time !== undefined)
    .sort((left, right) => Date.parse(right) - Date.parse(left))[0];

/** Seconds are ignored, so the whole minute of the deadline is in time. */
const minutesAfter = (due: string | undefined, time: string): number => {
  const minuteOf = (text: string): number => Math.floor(Date.parse(text) / MINUTE_MS);
  return due ? Math.max(0, minuteOf(time) - minuteOf(due)) : 0;
};

export const isInTime = (due: string | undefined, time: string): boolean =>
  minutesAfter(due, time) === 0;

/** The share of its points that a lab loses, in percent. */
export const penaltyPercentOf = (
  lateMinutes: number,
  { percentPerDay, percentMax = 100 }: Penalty,
): number => Math.min(percentMax, percentPerDay * Math.ceil(lateMinutes / DAY_MINUTES));

/** The end of a student's longest extension for a lab in the table of decisions. */
export const extensionOf = ({ decisions = [] }: Entrant, lab: Lab): string | undefined =>
  latest(decisions.filter(({ labs }) => labs.includes(lab)).map(({ due }) => due));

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
  const own = extensionOf(entrant, lab) ?? student.due ?? moodleTime(student.worksheet?.extension);
  const ofClass = dueOf(classFile, lab);
  return hasMarkingRules(classFile) ? latest([own, ofClass]) : (own ?? ofClass);
};

const receivedOf = ({ own }: Entrant): string | undefined =>
  latest(own.map(({ delivery }) => delivery.handedIn));

/** When the platform received the work. */
const uploadTimeOf = (entrant: Entrant): string | undefined =>
  receivedOf(entrant) ??
  (entrant.own.length > 0 ? moodleTime(entrant.student.worksheet?.submitted) : undefined);

const byCommits = (time: FilesTime, due: string | undefined): Lateness => {
  if ('whyUnknown' in time) return due ? unknown(time.whyUnknown) : IN_TIME;
  const lateMinutes = minutesAfter(due, time.authored);
  const rewritten = minutesAfter(due, time.committed);
  const doubt = `a commit was rebased or amended ${lateText(rewritten)}, and its first time counts`;
  return {
    lateMinutes,
    commitTime: time.authored,
    ...(rewritten > lateMinutes && { doubt }),
  };
};

/**
 * Computes the lateness from Moodle's worksheet. Moodle's times have no zone, and Moodle may have another deadline for
 * a student than the class file (`class.json`) has. Therefore a lab is only as late as both the time and Moodle's
 * status say.
 *
 * @param measured The minutes from the lab's deadline to Moodle's time.
 */
const byMoodle = (measured: number, status: string | undefined, isExtended: boolean): Lateness => {
  const reported = status === undefined ? 0 : moodleMinutesLate(status);
  if (reported === undefined) return unknown(`the kit cannot read Moodle's "${status}"`);
  // After one day, the status leaves out the minutes.
  const slackMinutes = reported >= DAY_MINUTES ? 59 : 0;
  if ((isExtended || measured >= reported) && measured <= reported + slackMinutes) {
    return { lateMinutes: measured, isOverruled: true };
  }
  const [ours, theirs] = [measured, reported].map((minutes) =>
    minutes > 0 ? lateText(minutes) : 'in time',
  );
  return {
    lateMinutes: Math.min(measured, reported),
    doubt: `${ours} by your date, but ${theirs} by Moodle's, so the milder counts`,
    isOverruled: true,
  };
};

/** Computes the lateness from the platform's data. Returns undefined if the platform has no time. */
const byPlatform = (entrant: Entrant, { classFile }: Setting, lab: Lab): Lateness | undefined => {
  const { student } = entrant;
  const due = deadlineOf(entrant, classFile, lab);
  const isExtended = Boolean(extensionOf(entrant, lab) ?? student.due);
  const received = receivedOf(entrant);
  const time = uploadTimeOf(entrant);
  if (time && due && !received && hasMarkingRules(classFile))
    return byMoodle(minutesAfter(due, time), student.late, isExtended);
  if (time && (received || isExtended))
    return { lateMinutes: minutesAfter(due, time), isOverruled: isExtended };
  const reported = isExtended ? undefined : moodleMinutesLate(student.late);
  if (reported && due && classFile?.penalty)
    return unknown("the list has Moodle's status, but no time to compare with your date");
  if (reported !== undefined) return { lateMinutes: reported, isOverruled: true };
  return time ? IN_TIME : undefined;
};

export const latenessOf = (entrant: Entrant, setting: Setting, lab: Lab): Lateness => {
  const settled = entrant.lateness?.get(lab);
  if (settled) return settled;
  const { student, taken } = entrant;
  const { classFile, labs } = setting;
  const written = labs.filter((each) => isWritten(taken.submission, each));
  const isLeftOut = written.length > 0 && !written.includes(lab);
  // Moodle gives a reopened attempt the time at which the teacher reopened it.
  if (isLeftOut || student.worksheet?.state === 'reopened')
    return { ...IN_TIME, isOverruled: true };
  const due = deadlineOf(entrant, classFile, lab);
  if (student.handedIn && due)
    return { lateMinutes: minutesAfter(due, student.handedIn), isOverruled: true };

  const uploaded = byPlatform(entrant, setting, lab);
  if (uploaded) {
    // An upload has one time. If it was made for a later lab, it does not show when this one was finished.
    const later =
      due &&
      written.find((each) => minutesAfter(due, deadlineOf(entrant, classFile, each) ?? due) > 0);
    if (!later || (uploaded.lateMinutes === 0 && !uploaded.doubt)) return uploaded;
    const reason = `the upload came after its date, but also has lab ${later.number}, for which this student had more time`;
    return { ...unknown(reason), isOverruled: true };
  }
  const committed = taken.commitTimes?.get(lab);
  if (committed) return byCommits(committed, due);
  const isNeeded = due && written.length > 0 && (classFile?.penalty ?? classFile?.dates);
  return isNeeded ? unknown('the list, the platform and git give none') : IN_TIME;
};

/** Whether a clone gives the time of a lab, because the list and the platform have none. */
export const isTimedByGit = (entrant: Entrant, setting: Setting, lab: Lab): boolean =>
  Boolean(entrant.taken.clones?.length) &&
  !entrant.student.handedIn &&
  !byPlatform(entrant, setting, lab);

/** The platforms that flag each late file, and give no time. */
const MARK_LATE = new Set<string | undefined>(['Canvas', 'ILIAS']);

/**
 * Returns the time and the deadline that show that a submission is in time for a lab. Returns undefined if it is late,
 * or if nothing shows that it is in time.
 */
export const punctualityOf = (
  entrant: Entrant,
  setting: Setting,
  lab: Lab,
): { readonly time?: string; readonly due?: string } | undefined => {
  const { student, own, taken } = entrant;
  if (own.length === 0 || student.worksheet?.state === 'reopened') return undefined;
  const due = deadlineOf(entrant, setting.classFile, lab);
  const shownBy = (time: string) => (due && isInTime(due, time) ? { time, due } : undefined);
  if (student.handedIn && due) return shownBy(student.handedIn);
  const time = uploadTimeOf(entrant);
  if (time) {
    if (!student.late && !due) return { time };
    // Moodle may have a later deadline than the class file, and then the more lenient one counts.
    const isMilder = !student.late && byPlatform(entrant, setting, lab)?.lateMinutes === 0;
    const isExcused = isMilder && isWritten(taken.submission, lab);
    return shownBy(time) ?? (due && isExcused ? { time, due } : undefined);
  }
  if (student.late ?? own.some(({ delivery }) => delivery.isLate)) return undefined;
  if (own.every(({ sender }) => MARK_LATE.has(sender.platform))) return { ...(due && { due }) };
  // The list of a later run may show that a clone with early commits was uploaded late.
  if (own.some(({ sender }) => sender.platform)) return undefined;
  const committed = taken.commitTimes?.get(lab);
  return committed && 'authored' in committed ? shownBy(committed.authored) : undefined;
};

/**
 * Returns when the graded labs were handed in, in ISO 8601. The time never comes from Moodle's worksheet, whose times
 * have no zone.
 */
export const handedInOf = (entrant: Entrant, labs: readonly Lateness[]): string | undefined =>
  entrant.student.handedIn ??
  receivedOf(entrant) ??
  latest(labs.map(({ commitTime }) => commitTime)) ??
  entrant.taken.submission.handedIn;
