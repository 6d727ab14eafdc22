/**
 * Finds the last punctual version of each lab that a student has changed after its deadline. If the times come from
 * git, that version is in the git history. If they come from the class list or a platform, the history is not trusted,
 * because a commit could be backdated. Then only a version that an earlier run of `npm run grade cohort` has kept
 * counts.
 */
import path from 'node:path';
import { messageOf } from '#contracts/faults.ts';
import type { Lab } from '#labs/catalog.ts';
import { codeOf } from '../../submissions/stubs.ts';
import { isWritten } from '../../submissions/submission.ts';
import { takeFiles } from '../../submissions/take-files.ts';
import { labsOverridden } from '../decisions.ts';
import type { Entrant, Entrants, Lateness, PunctualVersion } from '../entrants.ts';
import type { Kept } from '../history.ts';
import { deadlineOf, isInTime, isTimedByGit, latenessOf, punctualityOf } from '../lateness.ts';
import { punctualLateness } from './better.ts';
import { copyOf, keyOf, stillCounts } from './kept.ts';

/** Takes a kept version like a new submission. @throws Error if its copy is not what was kept. */
type TakeKept = (kept: Kept, lab: Lab) => Promise<PunctualVersion>;

const inGit = async (
  { taken }: Entrant,
  lab: Lab,
  due: string | undefined,
): Promise<PunctualVersion | undefined> => {
  const time = taken.commitTimes?.get(lab);
  // Work that is not committed has no time, and so it is not late.
  if (!due || (time && 'whyUnknown' in time)) return undefined;
  for (const clone of taken.clones ?? []) {
    const version = await clone.punctualVersion(lab, (each) => isInTime(due, each));
    if (version) return version;
  }
  return undefined;
};

/**
 * Returns the last punctual version of a student's lab, or undefined if there is none to compare.
 *
 * @throws Error if there is such a version, and it cannot be graded.
 */
const versionOf = async (
  entrant: Entrant,
  entrants: Entrants,
  lab: Lab,
  kept: Kept | undefined,
  takeKept: TakeKept,
): Promise<PunctualVersion | undefined> => {
  const { student, own, taken, decisions = [] } = entrant;
  if (own.length === 0 || student.worksheet?.state === 'reopened') return undefined;
  if (decisions.flatMap(labsOverridden).includes(lab)) return undefined;
  if (isTimedByGit(entrant, entrants, lab)) {
    const version = await inGit(entrant, lab, deadlineOf(entrant, entrants.classFile, lab));
    // A lab that was deleted in time stays deleted.
    if (version || !isWritten(taken.submission, lab)) return version;
  }
  if (!kept || punctualityOf(entrant, entrants, lab)) return undefined;
  return stillCounts(entrant, entrants, lab, kept) ? takeKept(kept, lab) : undefined;
};

const SAME_FILES = { counts: 'punctual', text: 'the same files had come in time' } as const;

/**
 * The same class, in which each student has the punctual versions that must be graded too.
 *
 * @param into an empty folder
 */
export const withPunctualVersions = async (
  entrants: Entrants,
  records: readonly Kept[],
  out: string,
  into: string,
): Promise<Entrants> => {
  const byKey = new Map(records.map((kept) => [keyOf(kept.student, kept.lab), kept]));
  let count = 0;
  const takeKept: TakeKept = async (kept, lab) => {
    const copy = copyOf(out, kept, lab);
    const upload = { path: copy, name: lab.name };
    const version = await takeFiles([upload], path.join(into, String(count++)), [lab]);
    if (codeOf(version.files, lab) === kept.code) return version;
    const place = path.relative(out, copy).replaceAll(path.sep, '/');
    throw new Error(`its copy ${place} in the folder of the marks was changed or deleted`);
  };

  const withVersions = async (entrant: Entrant): Promise<Entrant> => {
    const lateness = new Map<Lab, Lateness>();
    const punctual = new Map<Lab, PunctualVersion>();
    for (const lab of entrants.labs) {
      const late = latenessOf(entrant, entrants, lab);
      lateness.set(lab, late);
      const kept = byKey.get(keyOf(entrant.student.name, lab.number));
      try {
        const version = await versionOf(entrant, entrants, lab, kept, takeKept);
        if (!version) continue;
        if (codeOf(version.files, lab) !== codeOf(entrant.taken.submission.files, lab))
          punctual.set(lab, version);
        else if (late.lateMinutes > 0 || (late.doubt && !version.commitTime))
          lateness.set(lab, { ...punctualLateness(version), versions: SAME_FILES });
      } catch (error) {
        lateness.set(lab, { ...late, whyUncompared: messageOf(error) });
      }
    }
    return { ...entrant, lateness, punctual };
  };

  const all: Entrant[] = [];
  for (const entrant of entrants.entrants) all.push(await withVersions(entrant));
  return { ...entrants, entrants: all };
};
