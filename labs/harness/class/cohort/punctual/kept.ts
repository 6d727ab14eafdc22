/**
 * Keeps the labs that a run of `npm run grade cohort` finds to be punctual (handed in before the deadline). A platform
 * keeps only a student's last upload, so the run copies each such lab into the folder `punctual`, and `history.json`
 * records when it arrived and from whom.
 */
import { cpSync, existsSync } from 'node:fs';
import path from 'node:path';
import type { Lab } from '#labs/catalog.ts';
import { codeOf } from '../../submissions/stubs.ts';
import { isWritten } from '../../submissions/submission.ts';
import type { Entrant, Entrants } from '../entrants.ts';
import { folderNameOf } from '../graded.ts';
import type { Kept } from '../history.ts';
import { deadlineOf, isInTime, punctualityOf } from '../lateness.ts';
import { namesToType } from '../owners/download.ts';
import { readFileName } from '../owners/file-names.ts';
import { matchOf } from '../owners/match.ts';
import type { Claim } from '../owners/owners.ts';
import { firstFound } from '../owners/roster.ts';

export const punctualFolderOf = (out: string, student: string): string =>
  path.join(out, 'punctual', folderNameOf(student));

/**
 * Returns the folder for the copy of a version. Each version has its own, so an interrupted run cannot damage an
 * earlier version.
 */
export const copyOf = (out: string, { student, code }: Kept, lab: Lab): string =>
  path.join(punctualFolderOf(out, student), code.slice(0, 8), lab.name);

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

/** Returns the record of a lab after this run. It may be the record of an earlier run. */
const recordOf = (
  entrant: Entrant,
  entrants: Entrants,
  lab: Lab,
  earlier: Kept | undefined,
): Kept | undefined => {
  const { student, own, taken } = entrant;
  const punctuality = punctualityOf(entrant, entrants, lab);
  const upload = codeOf(taken.submission.files, ...entrants.labs);
  // If the teacher gives the same files a late time, that is a correction of the earlier time.
  const isCorrected = student.handedIn !== earlier?.time && earlier?.upload === upload;
  if (!punctuality) return student.handedIn && isCorrected ? undefined : earlier;
  if (taken.doubtsOf(lab).length > 0) return earlier;
  if (!isWritten(taken.submission, lab)) return undefined;
  const code = codeOf(taken.submission.files, lab);
  // Different files with the same time come from a new download that is used with an old list.
  const isListOld = punctuality.time !== undefined && punctuality.time === earlier?.time;
  if (isListOld && earlier.code !== code && isStillOf(entrant, entrants, earlier)) return earlier;
  const from = own.filter(({ delivery }) => delivery.work.has(lab)).map(sourceOf);
  const seed = own.flatMap(({ delivery }) => delivery.seeds)[0];
  const record = { student: student.name, lab: lab.number, code, upload, ...punctuality, from };
  return { ...record, ...(seed && { seed }) };
};

/** Whether a kept version is in time by the current deadline of its lab, and is still this student's. */
export const stillCounts = (
  entrant: Entrant,
  entrants: Entrants,
  lab: Lab,
  kept: Kept,
): boolean => {
  const today = deadlineOf(entrant, entrants.classFile, lab);
  const times = [kept.time ?? [], kept.due ?? []].flat();
  const isPunctual = times.length === 0 || times.some((time) => isInTime(today, time));
  return isPunctual && isStillOf(entrant, entrants, kept);
};

export const keyOf = (student: string, lab: string): string => JSON.stringify([student, lab]);

/** Copies each punctual lab of this run, and returns all records: those of other students and labs stay. */
export const keepPunctual = (out: string, entrants: Entrants, before: readonly Kept[]): Kept[] => {
  const records = new Map(before.map((kept) => [keyOf(kept.student, kept.lab), kept]));
  for (const entrant of entrants.entrants) {
    for (const lab of entrants.labs) {
      const key = keyOf(entrant.student.name, lab.number);
      const earlier = records.get(key);
      const kept = recordOf(entrant, entrants, lab, earlier);
      if (kept) records.set(key, kept);
      else records.delete(key);
      if (!kept || kept === earlier) continue;
      const copy = copyOf(out, kept, lab);
      if (kept.code !== earlier?.code || !existsSync(copy))
        cpSync(entrant.taken.folderOf(lab)!, copy, { recursive: true });
    }
  }
  return [...records.values()];
};
