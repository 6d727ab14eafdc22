/**
 * Computes how late each lab of a student is, for `npm run grade cohort`. The first available of these times counts:
 * the time in the teacher's list, the platform's time, and the time of the commits of the lab's own files.
 * Lateness that is in doubt costs no points.
 */
import type { Lab } from '#labs/catalog.ts';
import { timeText } from '../../context/schedule-text.ts';
import { hasMarkingRules } from '../../context/schedule.ts';
import { lateText } from '../formats/told.ts';
import type { FilesTime } from '../submissions/commit.ts';
import { isWritten } from '../submissions/submission.ts';
import {
  classTime,
  DAY_MINUTES,
  deadlineOf,
  extensionOf,
  isInTime,
  lateDayOf,
  latest,
  minutesAfter,
} from './deadline.ts';
import type { Entrant, Entrants, Lateness } from './entrants.ts';
import type { Kept, Reading } from './history.ts';
import { moodleMinutesLate, moodleTime } from './worksheet.ts';

type Setting = Pick<Entrants, 'labs' | 'classFile'>;

const IN_TIME: Lateness = { lateMinutes: 0 };

const unknown = (reason: string): Lateness => ({
  lateMinutes: 0,
  doubt: `the time is not known: ${reason}`,
});

const receivedOf = ({ own }: Entrant): string | undefined =>
  latest(own.map(({ delivery }) => delivery.handedIn));

/** When the platform received the work. */
const uploadTimeOf = (entrant: Entrant, { classFile }: Setting, lab: Lab): string | undefined => {
  const inList = entrant.own.length > 0 ? entrant.student.worksheet?.submitted : undefined;
  return receivedOf(entrant) ?? classTime(moodleTime(inList), classFile, lab);
};

/**
 * Computes the lateness from the student's commits, and compares it with what an earlier run has read. Work is
 * backdated if its time has moved to an earlier late day, or if it is new and claims to be punctual. New work that
 * admits to being late only raises a doubt, because the clone of that run may have been some days old.
 */
export const byCommits = (
  time: FilesTime,
  due: string | undefined,
  reading: Reading | undefined,
): Lateness => {
  if ('whyUnknown' in time) return due ? unknown(time.whyUnknown) : IN_TIME;
  const lateMinutes = minutesAfter(due, time.authored);
  const rewritten = minutesAfter(due, time.committed);
  const doubt = `a commit was rebased or amended ${lateText(rewritten)}, and its first time counts`;
  const lateness = {
    lateMinutes,
    commitTime: time.authored,
    ...(rewritten > lateMinutes && { doubt }),
  };
  if (!reading) return lateness;

  const isOnLaterDay = (other: string | undefined): boolean =>
    other !== undefined && lateDayOf(minutesAfter(due, other)) > lateDayOf(lateMinutes);
  const seen = time.blobs.map((blob) => reading.blobs[blob]);
  const claim = `a commit claims the time ${timeText(time.authored, 'UTC')}, but the run of ${timeText(reading.time, 'UTC')}`;
  if (seen.some(isOnLaterDay))
    return { ...lateness, backdated: `${claim} found this work with a later time` };
  if (!seen.includes(undefined) || !isOnLaterDay(reading.time)) return lateness;
  const text = `${claim} did not find this work`;
  return { ...lateness, ...(lateMinutes === 0 ? { backdated: text } : { doubt: text }) };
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
const byPlatform = (entrant: Entrant, setting: Setting, lab: Lab): Lateness | undefined => {
  const { student } = entrant;
  const { classFile } = setting;
  const due = deadlineOf(entrant, classFile, lab);
  const isExtended = Boolean(extensionOf(entrant, classFile, lab) ?? student.due);
  const received = receivedOf(entrant);
  const time = uploadTimeOf(entrant, setting, lab);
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
  const handedIn = classTime(student.handedIn, classFile, lab);
  if (handedIn && due) return { lateMinutes: minutesAfter(due, handedIn), isOverruled: true };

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
  if (committed) return byCommits(committed, due, entrant.readings?.get(lab));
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

/** When a version of a lab came, as it is recorded for later runs. */
export type Arrival = Pick<Kept, 'time' | 'due' | 'lateMinutes'>;

/**
 * Returns the time and the deadline that show that a submission is in time for a lab. Returns undefined if it is late,
 * or if nothing shows that it is in time.
 */
export const punctualityOf = (
  entrant: Entrant,
  setting: Setting,
  lab: Lab,
): Arrival | undefined => {
  const { student, own, taken } = entrant;
  if (own.length === 0 || student.worksheet?.state === 'reopened') return undefined;
  const due = deadlineOf(entrant, setting.classFile, lab);
  const shownBy = (time: string) => (due && isInTime(due, time) ? { time, due } : undefined);
  const handedIn = classTime(student.handedIn, setting.classFile, lab);
  if (handedIn && due) return shownBy(handedIn);
  const time = uploadTimeOf(entrant, setting, lab);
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
  if (!committed) return undefined;
  const { commitTime, backdated } = byCommits(committed, due, entrant.readings?.get(lab));
  return commitTime && !backdated ? shownBy(commitTime) : undefined;
};

/** Returns when a late lab came. Returns undefined if the lab is not known to be late, or is backdated. */
export const lateArrivalOf = (
  entrant: Entrant,
  setting: Setting,
  lab: Lab,
): Arrival | undefined => {
  const { lateMinutes, commitTime, backdated } = latenessOf(entrant, setting, lab);
  if (lateMinutes === 0 || backdated) return undefined;
  const due = deadlineOf(entrant, setting.classFile, lab);
  const handedIn = due && classTime(entrant.student.handedIn, setting.classFile, lab);
  const time = handedIn ?? commitTime ?? uploadTimeOf(entrant, setting, lab);
  return { ...(time && { time }), ...(due && { due }), lateMinutes };
};

/**
 * Returns when the graded labs were handed in, in ISO 8601. The time never comes from Moodle's worksheet, whose times
 * have no zone.
 */
export const handedInOf = (entrant: Entrant, setting: Setting): string | undefined =>
  latest(setting.labs.map((lab) => classTime(entrant.student.handedIn, setting.classFile, lab))) ??
  receivedOf(entrant) ??
  latest(setting.labs.map((lab) => latenessOf(entrant, setting, lab).commitTime)) ??
  entrant.taken.submission.handedIn;
