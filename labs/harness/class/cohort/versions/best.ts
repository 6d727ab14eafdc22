/**
 * Chooses which version of a lab counts if a student has handed in several: the one that has most points after its own
 * penalty.
 */
import type { Lab } from '#labs/catalog.ts';
import type { Penalty } from '../../../context/schedule-text.ts';
import type { Result } from '../../../grading/result.ts';
import { lateText } from '../../formats/told.ts';
import type { Taken } from '../../submissions/submission.ts';
import type { TakenFiles } from '../../submissions/take-files.ts';
import { lessPenalty, penaltyPercentOf } from '../adjustments.ts';
import type { Entrant, Lateness } from '../entrants.ts';

/**
 * Returns the same student with other files for one lab, and the notes that belong to these.
 *
 * @param version The files, or undefined to remove the lab from the submission.
 */
export const withVersion = (entrant: Entrant, lab: Lab, version?: TakenFiles): Entrant => {
  const { submission, folderOf, seedOf, labNotes } = entrant.taken;
  const others = Object.entries(submission.files).filter(
    ([file]) => !file.startsWith(`${lab.name}/`),
  );
  const files = { ...Object.fromEntries(others), ...version?.files };
  const notes = [
    ...submission.notes.filter((note) => !labNotes?.get(lab)?.includes(note)),
    ...(version?.labNotes?.get(lab) ?? []),
  ];
  const taken: Taken = {
    ...entrant.taken,
    submission: { ...submission, files, notes },
    folderOf: (each) => (each === lab ? version?.folderOf(lab) : folderOf(each)),
    seedOf: (each) => (each === lab ? version?.seedOf(lab) : undefined) ?? seedOf(each),
  };
  return { ...entrant, taken };
};

interface Version {
  /** The student with the files of this version. */
  readonly entrant: Entrant;
  readonly lateness: Lateness;
  readonly penaltyPercent: number;
}

interface Graded extends Version {
  readonly result: Result;
  /** The points after the penalty. */
  readonly mark: number;
}

const isUndecided = ({ checks }: Result): boolean =>
  checks.some(({ verdict }) => verdict === 'defect' || verdict === 'environment');

/**
 * Grades the versions that can still win, and returns them with the winner first. The version with the smallest penalty
 * is graded first, and wins a tie. Among equal penalties, the newest does. A version that was not graded to the end
 * wins too, so that the mark stays empty.
 *
 * @param versions The newest first.
 */
const ranked = async (
  versions: readonly Version[],
  grade: (entrant: Entrant) => Promise<Result>,
): Promise<readonly Graded[]> => {
  const graded: Graded[] = [];
  for (const each of versions.toSorted(
    (left, right) => left.penaltyPercent - right.penaltyPercent,
  )) {
    const [best] = graded;
    if (best && best.mark >= lessPenalty(best.result.pointsMax, each.penaltyPercent)) break;
    const result = await grade(each.entrant);
    const next = { ...each, result, mark: lessPenalty(result.points, each.penaltyPercent) };
    if (isUndecided(result)) return [next, ...graded];
    graded.push(next);
    graded.sort((left, right) => right.mark - left.mark);
  }
  return graded;
};

const pointsText = ({ result, penaltyPercent }: Graded): string =>
  `with ${result.points} points${penaltyPercent > 0 ? ` less ${penaltyPercent}%` : ''}`;

/** Describes the winner and its rival. Returns undefined if the last version counts, and no other was graded. */
const comparisonOf = (
  [best, ...others]: readonly Graded[],
  last: Version,
): Lateness['versions'] => {
  const nameOf = ({ lateness }: Version): string =>
    lateness.lateMinutes === 0 ? 'the punctual' : 'an earlier';
  if (best!.entrant === last.entrant) {
    const [rival] = others;
    if (!rival) return undefined;
    const text = `the later version counts, ${pointsText(best!)}, and not ${nameOf(rival)} one, ${pointsText(rival)}`;
    return { counts: 'later', text };
  }
  const { lateMinutes, commitTime } = last.lateness;
  const source = commitTime ? ' by its commit time' : '';
  const when = lateMinutes > 0 ? ` (${lateText(lateMinutes)}${source})` : '';
  const rival = others.find(({ entrant }) => entrant === last.entrant);
  const ofRival = rival ? pointsText(rival) : 'which cannot earn more';
  return {
    counts: best!.lateness.lateMinutes === 0 ? 'punctual' : 'earlier',
    text: `${nameOf(best!)} version counts, ${pointsText(best!)}, and not the later one, ${ofRival}${when}`,
  };
};

/**
 * Returns the student with the version of a lab that counts, and its result.
 *
 * @param grade Grades this lab of a student.
 */
export const bestVersionOf = async (
  entrant: Entrant,
  lab: Lab,
  penalty: Penalty | undefined,
  grade: (entrant: Entrant) => Promise<Result>,
): Promise<{ readonly entrant: Entrant; readonly result: Result }> => {
  const candidates = entrant.candidates?.get(lab) ?? [];
  const versionOf = (of: Entrant, lateness: Lateness): Version => ({
    entrant: of,
    lateness,
    penaltyPercent: penaltyPercentOf(lateness.lateMinutes, penalty),
  });
  const last = versionOf(entrant, entrant.lateness!.get(lab)!);
  const earlier = candidates.flatMap(({ taken, lateness }) =>
    typeof taken === 'string' ? [] : versionOf(withVersion(entrant, lab, taken), lateness),
  );
  const ranking = await ranked([last, ...earlier.toReversed()], grade);
  const best = ranking[0]!;
  const couldWin = ({ lateMinutes }: Lateness): boolean =>
    lessPenalty(best.result.pointsMax, penaltyPercentOf(lateMinutes, penalty)) > best.mark;

  const versions = comparisonOf(ranking, last);
  const [whyUncompared] = candidates.flatMap(({ taken, lateness }) =>
    typeof taken === 'string' && couldWin(lateness) ? taken : [],
  );
  const [backdated] = [last, ...earlier].flatMap(({ lateness }) => lateness.backdated ?? []);
  const lateness = new Map(entrant.lateness).set(lab, {
    ...best.lateness,
    ...(versions && { versions }),
    ...(whyUncompared && { whyUncompared }),
    ...(backdated && { backdated }),
  });
  // Whatever is wrong with the files of the last version does not matter if it could not win anyway.
  const isBeyondDoubt = best.entrant !== entrant && !couldWin(last.lateness);
  const taken: Taken = {
    ...best.entrant.taken,
    doubtsOf: (each) => (isBeyondDoubt && each === lab ? [] : entrant.taken.doubtsOf(each)),
  };
  return { entrant: { ...entrant, taken, lateness }, result: best.result };
};
