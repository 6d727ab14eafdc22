/**
 * Keeps the versions of labs that a later run of `npm run grade cohort` may need: the last punctual one (handed in
 * before the deadline), and the late ones. A platform keeps only a student's last upload, so the run copies each such
 * version into the folder `punctual`, and `history.json` records when it arrived and from whom.
 */
import { cpSync, existsSync } from 'node:fs';
import path from 'node:path';
import type { Lab } from '#labs/catalog.ts';
import { codeOf } from '../../submissions/stubs.ts';
import { isWritten } from '../../submissions/submission.ts';
import { classTime, deadlineOf, minutesAfter } from '../deadline.ts';
import type { Entrant, Entrants } from '../entrants.ts';
import { folderNameOf } from '../graded.ts';
import type { Kept } from '../history.ts';
import { type Arrival, lateArrivalOf, punctualityOf } from '../lateness.ts';
import { namesToType } from '../owners/download.ts';
import { readFileName } from '../owners/file-names.ts';
import { matchOf } from '../owners/match.ts';
import type { Claim } from '../owners/owners.ts';
import { firstFound } from '../owners/roster.ts';

const MINUTE_MS = 60_000;

/** The folder with a student's kept versions. */
export const keptFolderOf = (out: string, student: string): string =>
  path.join(out, 'punctual', folderNameOf(student));

/**
 * Returns the folder for the copy of a version. Each version has its own, so an interrupted run cannot damage an
 * earlier version.
 */
export const copyOf = (out: string, { student, code }: Kept, lab: Lab): string =>
  path.join(keptFolderOf(out, student), code.slice(0, 8), lab.name);

export const sourceOf = ({ delivery, sender }: Claim): Kept['from'][number] => ({
  file: namesToType(delivery)[0]!,
  account: sender.account,
});

/**
 * Whether the current class list still gives the student the submissions from which a record was made, even if newer
 * uploads have replaced them.
 */
const isStillOf = (
  entrant: Entrant,
  { entrants, roster }: Entrants,
  { from, seed }: Kept,
): boolean =>
  from.every(({ file, account }) => {
    const has = ({ own }: Entrant): boolean => own.some((claim) => sourceOf(claim).file === file);
    if (entrants.some(has)) return has(entrant);
    if (entrant.own.some(({ sender }) => sender.account === account)) return true;
    const [name, isFolder] = [file.replace(/\/$/, ''), file.endsWith('/')];
    const { sender } = readFileName(name, isFolder);
    const { student } = matchOf(roster, sender, {
      files: [name],
      isFolder,
      seeds: seed ? [seed] : [],
    });
    return firstFound([roster.byAlso(file), student ? [student] : []]).includes(entrant.student);
  });

const isSameTime = (left: string | undefined, right: string | undefined): boolean =>
  Date.parse(left ?? '') === Date.parse(right ?? '');

/** The record of the present version of a lab. */
const recordOf = (
  { student, own, taken }: Entrant,
  { labs }: Entrants,
  lab: Lab,
  arrival: Arrival,
): Kept => {
  const { files } = taken.submission;
  const seed = own.flatMap(({ delivery }) => delivery.seeds)[0];
  return {
    student: student.name,
    lab: lab.number,
    code: codeOf(files, lab),
    upload: codeOf(files, ...labs),
    ...arrival,
    from: own.filter(({ delivery }) => delivery.work.has(lab)).map(sourceOf),
    ...(seed && { seed }),
  };
};

/** Whether the teacher has given the same files another time, which corrects the time of a record. */
const isCorrected = ({ student, taken }: Entrant, all: Entrants, lab: Lab, kept: Kept): boolean =>
  student.handedIn !== undefined &&
  !isSameTime(classTime(student.handedIn, all.classFile, lab), kept.time) &&
  kept.upload === codeOf(taken.submission.files, ...all.labs);

/** Different files with the time of a record come from a new download that is used with an old list. */
const isListOld = (entrant: Entrant, all: Entrants, earlier: Kept, fresh: Kept): boolean =>
  isSameTime(earlier.time, fresh.time) &&
  earlier.code !== fresh.code &&
  isStillOf(entrant, all, earlier);

/** Returns the records of a student's lab after this run, from those of earlier runs. */
type Update = (entrant: Entrant, all: Entrants, lab: Lab, earlier: Kept[]) => Kept[];

/** A lab has at most one punctual record. */
const updatePunctual: Update = (entrant, all, lab, earlier) => {
  const arrival = punctualityOf(entrant, all, lab);
  if (!arrival) return earlier.filter((kept) => !isCorrected(entrant, all, lab, kept));
  if (entrant.taken.doubtsOf(lab).length > 0) return earlier;
  if (!isWritten(entrant.taken.submission, lab)) return [];
  const fresh = recordOf(entrant, all, lab, arrival);
  return earlier.some((kept) => isListOld(entrant, all, kept, fresh)) ? earlier : [fresh];
};

/** All late versions stay, because an extension can change which of them is the last of its day. */
const updateLate: Update = (entrant, all, lab, earlier) => {
  const { taken } = entrant;
  const valid = earlier.filter((kept) => !isCorrected(entrant, all, lab, kept));
  const arrival = lateArrivalOf(entrant, all, lab);
  if (!arrival || taken.doubtsOf(lab).length > 0 || !isWritten(taken.submission, lab)) return valid;
  const fresh = recordOf(entrant, all, lab, arrival);
  if (valid.some((kept) => isListOld(entrant, all, kept, fresh))) return valid;
  return [...valid.filter(({ code, time }) => code !== fresh.code || time !== fresh.time), fresh];
};

/**
 * Returns how late a kept version is by the current deadline of its lab. Returns undefined if that is not known, or if
 * the version is no longer this student's.
 */
export const lateMinutesToday = (
  entrant: Entrant,
  all: Entrants,
  lab: Lab,
  kept: Kept,
): number | undefined => {
  if (!isStillOf(entrant, all, kept)) return undefined;
  const { time, due, lateMinutes = 0 } = kept;
  const today = deadlineOf(entrant, all.classFile, lab);
  // Moodle's status may have made the version less late than its time says.
  const granted = due && new Date(Date.parse(due) + lateMinutes * MINUTE_MS).toISOString();
  const times = [time ?? [], granted ?? []].flat();
  if (!today || times.length === 0) return lateMinutes;
  const minutes = Math.min(...times.map((each) => minutesAfter(today, each)));
  return minutes === 0 || time || lateMinutes > 0 ? minutes : undefined;
};

/** The key of one lab of one student. */
export const keyOf = (student: string, lab: string): string => JSON.stringify([student, lab]);

/** The records of the kept versions, as `history.json` has them. */
export interface KeptVersions {
  readonly punctual: Kept[];
  readonly late: Kept[];
}

/** Copies the labs of this run whose times are known, and returns all records: those of other students and labs stay. */
export const keepVersions = (out: string, all: Entrants, before: KeptVersions): KeptVersions => {
  const updated = (update: Update, old: readonly Kept[]): Kept[] => {
    const records = Map.groupBy(old, (kept) => keyOf(kept.student, kept.lab));
    for (const entrant of all.entrants) {
      for (const lab of all.labs) {
        const key = keyOf(entrant.student.name, lab.number);
        const earlier = records.get(key) ?? [];
        records.set(key, update(entrant, all, lab, earlier));
        const fresh = records.get(key)!.find((kept) => !earlier.includes(kept));
        if (!fresh) continue;
        const copy = copyOf(out, fresh, lab);
        if (!earlier.some(({ code }) => code === fresh.code) || !existsSync(copy))
          cpSync(entrant.taken.folderOf(lab)!, copy, { recursive: true });
      }
    }
    return [...records.values()].flat();
  };
  return {
    punctual: updated(updatePunctual, before.punctual),
    late: updated(updateLate, before.late),
  };
};
