/**
 * Chooses which version of a lab counts if a student changed it after the deadline: the last punctual version, or the
 * later one minus the penalty, whichever has more points.
 */
import type { Lab } from '#labs/catalog.ts';
import type { Result } from '../../../grading/result.ts';
import { type Grade, totalsOf } from '../../document.ts';
import { lateText } from '../../formats/told.ts';
import type { Taken } from '../../submissions/submission.ts';
import { type Adjustment, adjustmentsOf, lessPenalty } from '../adjustments.ts';
import type { Entrant, Entrants, Lateness, PunctualVersion } from '../entrants.ts';
import { termsOf } from '../terms.ts';

export const punctualLateness = ({ commitTime }: PunctualVersion): Lateness => ({
  lateMinutes: 0,
  isOverruled: true,
  ...(commitTime && { commitTime }),
});

/**
 * Returns the same student, with the punctual versions of these labs in place of the later ones.
 *
 * @param beyondDoubt The labs whose later version could not be better, whatever is wrong with its files.
 */
export const withVersions = (
  entrant: Entrant,
  labs: readonly Lab[],
  beyondDoubt: readonly Lab[] = [],
): Entrant => {
  const { submission, folderOf, seedOf, doubtsOf, labNotes } = entrant.taken;
  const versions = new Map(labs.map((lab) => [lab, entrant.punctual!.get(lab)!]));
  const isReplaced = (file: string): boolean =>
    labs.some(({ name }) => file.startsWith(`${name}/`));
  const files = [
    ...Object.entries(submission.files).filter(([file]) => !isReplaced(file)),
    ...[...versions.values()].flatMap((version) => Object.entries(version.files)),
  ];
  const outdated = labs.flatMap((lab) => labNotes?.get(lab) ?? []);
  const notes = [
    ...submission.notes.filter((note) => !outdated.includes(note)),
    ...[...versions].flatMap(([lab, version]) => version.labNotes?.get(lab) ?? []),
  ];
  const taken: Taken = {
    ...entrant.taken,
    submission: { ...submission, files: Object.fromEntries(files), notes },
    folderOf: (lab) => versions.get(lab)?.folderOf(lab) ?? folderOf(lab),
    seedOf: (lab) => versions.get(lab)?.seedOf(lab) ?? seedOf(lab),
    doubtsOf: (lab) => (beyondDoubt.includes(lab) ? [] : doubtsOf(lab)),
  };
  return { ...entrant, taken };
};

const isUndecided = ({ checks }: Result): boolean =>
  checks.some(({ verdict }) => verdict === 'defect' || verdict === 'environment');

/**
 * Whether the punctual version counts. A version that was not graded to the end is chosen, so that the mark stays
 * empty. A tie goes to the later version.
 */
const isPunctualBetter = (punctual: Result, later: Result, adjustment: Adjustment): boolean =>
  isUndecided(punctual) ||
  (!isUndecided(later) && punctual.points > lessPenalty(later.points, adjustment));

const comparedLateness = (
  version: PunctualVersion,
  punctual: Result,
  later: Result,
  adjustment: Adjustment,
): Lateness => {
  const { lateMinutes, commitTime, penaltyPercent } = adjustment;
  const ofLater = `${later.points} points${penaltyPercent > 0 ? ` less ${penaltyPercent}%` : ''}`;
  const ofPunctual = `${punctual.points} points`;
  if (!isPunctualBetter(punctual, later, adjustment)) {
    const text = `the later version counts, with ${ofLater}, and not the punctual one, with ${ofPunctual}`;
    return { ...adjustment, versions: { counts: 'later', text } };
  }
  const source = commitTime ? ' by its commit time' : '';
  const when = lateMinutes > 0 ? ` (${lateText(lateMinutes)}${source})` : '';
  const text = `the punctual version counts, with ${ofPunctual}, and not the later one, with ${ofLater}${when}`;
  return { ...punctualLateness(version), versions: { counts: 'punctual', text } };
};

/**
 * Returns the student and the result with the version of each lab that counts.
 *
 * @param last The result of all labs, as they were handed in last.
 * @param ofPunctual The result of the punctual versions.
 */
export const betterOf = (
  entrant: Entrant,
  entrants: Entrants,
  last: Grade,
  ofPunctual: Grade,
): { readonly entrant: Entrant; readonly grade: Grade } => {
  const lateness = new Map(entrant.lateness);
  const chosen: Lab[] = [];
  const beyondDoubt: Lab[] = [];
  const labs = adjustmentsOf(entrant, entrants).map((adjustment, place) => {
    const { lab } = adjustment;
    const later = last.labs[place]!;
    const punctual = ofPunctual.labs.find((result) => result.lab === lab.number);
    if (!punctual) return later;
    lateness.set(lab, comparedLateness(entrant.punctual!.get(lab)!, punctual, later, adjustment));
    if (!isPunctualBetter(punctual, later, adjustment)) return later;
    chosen.push(lab);
    if (punctual.points >= lessPenalty(later.pointsMax, adjustment)) beyondDoubt.push(lab);
    return punctual;
  });
  const counted = { ...withVersions(entrant, chosen, beyondDoubt), lateness };
  const { submission } = termsOf(counted, entrants);
  const complete = last.complete && ofPunctual.complete;
  return { entrant: counted, grade: { ...last, submission, complete, ...totalsOf(labs), labs } };
};
