/**
 * Finds the earlier versions of a lab that may count in place of the last one: the last punctual version, and the last
 * of each late day. If the times come from git, these versions are in the git history. If they come from the class list
 * or a platform, the history is not trusted, because a commit could be backdated. Then only versions that an earlier
 * run of `npm run grade cohort` has kept count.
 */
import path from 'node:path';
import { messageOf } from '#contracts/faults.ts';
import type { Lab } from '#labs/catalog.ts';
import { codeOf } from '../../submissions/stubs.ts';
import { isWritten } from '../../submissions/submission.ts';
import { type TakenFiles, takeFiles } from '../../submissions/take-files.ts';
import { penaltyPercentOf } from '../adjustments.ts';
import { deadlineOf, lateDayOf, minutesAfter } from '../deadline.ts';
import { labsOverridden } from '../decisions.ts';
import type { Candidate, Entrant, Entrants, Lateness } from '../entrants.ts';
import type { Kept } from '../history.ts';
import { byCommits, isTimedByGit, latenessOf, punctualityOf } from '../lateness.ts';
import { copyOf, keyOf, lateMinutesToday } from './kept.ts';

/** Takes a kept version like a new submission. */
type TakeKept = (kept: Kept, lab: Lab) => Promise<Candidate['taken']>;

/** The versions by their late days. Punctual work has the day 0. */
type ByDay = Map<number, Candidate>;

const inGit = async (entrant: Entrant, { classFile }: Entrants, lab: Lab): Promise<ByDay> => {
  const found: ByDay = new Map();
  const due = deadlineOf(entrant, classFile, lab);
  // Work that is not committed has no time, and so it is not late.
  if (!due || 'whyUnknown' in (entrant.taken.commitTimes?.get(lab) ?? {})) return found;
  const dayOf = (time: string): number => lateDayOf(minutesAfter(due, time));
  for (const clone of entrant.taken.clones ?? []) {
    for (const [day, [time]] of Map.groupBy(clone.changeTimes(lab), dayOf)) {
      const lateMinutes = minutesAfter(due, time!);
      if (found.has(day) || penaltyPercentOf(lateMinutes, classFile?.penalty) === 100) continue;
      try {
        const taken = await clone.lastVersion(lab, (each) => dayOf(each) <= day);
        const lateness = taken && byCommits(taken.time, due, entrant.readings?.get(lab));
        if (lateness) found.set(day, { lateness, taken });
      } catch (error) {
        found.set(day, { lateness: { lateMinutes }, taken: messageOf(error) });
      }
    }
  }
  return found;
};

/** The last kept version of each late day, by the current deadline. */
const lastKeptByDay = (entrant: Entrant, all: Entrants, lab: Lab, records: readonly Kept[]) => {
  const arrivalMs = ({ time }: Kept): number => (time ? Date.parse(time) : 0);
  return new Map(
    records
      .toSorted((left, right) => arrivalMs(left) - arrivalMs(right))
      .flatMap((kept) => {
        const lateMinutes = lateMinutesToday(entrant, all, lab, kept);
        return lateMinutes === undefined
          ? []
          : [[lateDayOf(lateMinutes), { kept, lateMinutes }] as const];
      }),
  );
};

/** Returns the earlier versions of a student's lab, the oldest first. */
const candidatesOf = async (
  entrant: Entrant,
  all: Entrants,
  lab: Lab,
  records: readonly Kept[],
  takeKept: TakeKept,
): Promise<readonly Candidate[]> => {
  const { student, own, taken, decisions = [] } = entrant;
  if (own.length === 0 || student.worksheet?.state === 'reopened') return [];
  if (decisions.flatMap(labsOverridden).includes(lab)) return [];
  const isInGit = isTimedByGit(entrant, all, lab);
  const found: ByDay = isInGit ? await inGit(entrant, all, lab) : new Map();
  // A lab that was deleted in time stays deleted.
  const isDeleted = isInGit && !isWritten(taken.submission, lab);
  if (!isDeleted && !punctualityOf(entrant, all, lab)) {
    const presentDay = lateDayOf(latenessOf(entrant, all, lab).lateMinutes);
    for (const [day, { kept, lateMinutes }] of lastKeptByDay(entrant, all, lab, records)) {
      if (found.has(day) || (day > 0 && day === presentDay)) continue;
      found.set(day, { lateness: { lateMinutes }, taken: await takeKept(kept, lab) });
    }
  }
  return [...found]
    .sort(([left], [right]) => left - right)
    .map(([, each]) => ({ ...each, lateness: { ...each.lateness, isOverruled: true } }));
};

/** The lateness of the present files, if the same files may have come before. */
const earliestOf = (present: Lateness, same: Lateness | undefined): Lateness => {
  if (!same) return present;
  const isPunctual = same.lateMinutes === 0;
  const endsDoubt = isPunctual && present.doubt && !same.commitTime;
  if (same.lateMinutes >= present.lateMinutes && !endsDoubt) return present;
  const text = `the same files had come ${isPunctual ? 'in time' : 'earlier'}`;
  return { ...same, versions: { counts: isPunctual ? 'punctual' : 'earlier', text } };
};

/**
 * The same class, in which each student has the earlier versions that may count.
 *
 * @param into an empty folder
 */
export const withCandidates = async (
  all: Entrants,
  records: readonly Kept[],
  out: string,
  into: string,
): Promise<Entrants> => {
  const byKey = Map.groupBy(records, (kept) => keyOf(kept.student, kept.lab));
  let count = 0;
  const takeKept: TakeKept = async (kept, lab) => {
    const copy = copyOf(out, kept, lab);
    const upload = { path: copy, name: lab.name };
    const version: TakenFiles = await takeFiles([upload], path.join(into, String(count++)), [lab]);
    if (codeOf(version.files, lab) === kept.code) return version;
    const place = path.relative(out, copy).replaceAll(path.sep, '/');
    return `its copy ${place} in the folder of the marks was changed or deleted`;
  };

  const entrants: Entrant[] = [];
  for (const entrant of all.entrants) {
    const lateness = new Map<Lab, Lateness>();
    const candidates = new Map<Lab, readonly Candidate[]>();
    for (const lab of all.labs) {
      const kept = byKey.get(keyOf(entrant.student.name, lab.number)) ?? [];
      const found = await candidatesOf(entrant, all, lab, kept, takeKept);
      const isSame = ({ taken }: Candidate): boolean =>
        typeof taken !== 'string' &&
        codeOf(taken.files, lab) === codeOf(entrant.taken.submission.files, lab);
      lateness.set(lab, earliestOf(latenessOf(entrant, all, lab), found.find(isSame)?.lateness));
      candidates.set(
        lab,
        found.filter((each) => !isSame(each)),
      );
    }
    entrants.push({ ...entrant, lateness, candidates });
  }
  return { ...all, entrants };
};
