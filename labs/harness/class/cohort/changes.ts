/** Finds the marks that differ from the last run of `npm run grade cohort`, and explains why they differ. */
import { capital } from '#reference/terminal/words.ts';
import { listed } from '../../context/layout.ts';
import { type Adjustment, penaltiesText, weightsText } from './adjustments.ts';
import { hasLocalTime } from './deadline.ts';
import { type Change, type GradedStudent, markMaxOf, markOf, whyEmpty } from './graded.ts';
import { DECISIONS_FILE, hasDecision } from './decisions.ts';
import type { History, Standing } from './history.ts';
import { resultOf } from './last-run.ts';
import { gradeOf, type Layout } from './upload/layouts.ts';

type Result = Required<Standing>['result'];

const standingOf = (graded: GradedStudent): Required<Standing> => ({
  student: graded.student.name,
  mark: markOf(graded) ?? null,
  markMax: markMaxOf(graded),
  result: resultOf(graded.grade),
  decisions: (graded.decisions ?? []).map(({ text }) => text),
  weights: weightsText(graded.adjustments),
  penalties: penaltiesText(graded.adjustments),
});

/** The decisions, weights and penalties that these marks follow, for the next run to compare with. */
export const decidedOf = (students: readonly GradedStudent[]): History['decided'] =>
  students
    .map(standingOf)
    .filter(({ decisions, weights, penalties }) => decisions.length > 0 || weights || penalties)
    .map(({ student, decisions, weights, penalties }) => ({
      student,
      decisions,
      weights,
      penalties,
    }));

const labsOf = ({ labs }: Result): string => listed(labs.map(({ lab }) => lab));

/** Lists the possible causes of a change in the raw points. */
const resultCauses = (
  last: Result,
  now: Result,
  adjustments: readonly Adjustment[],
): readonly string[] => {
  const differing = (fact: 'code' | 'seed'): Result['labs'] =>
    now.labs.filter((lab) =>
      last.labs.some((old) => old.lab === lab.lab && old[fact] !== lab[fact]),
    );
  const hasOtherPoints = last.points !== now.points;
  const changed = differing('code');
  const versionOf = (number: string) =>
    adjustments.find(({ lab }) => lab.number === number)?.versions?.counts ?? 'later';
  const [punctual, earlier] = ['punctual', 'earlier'].map((version) =>
    listed(changed.map(({ lab }) => lab).filter((lab) => versionOf(lab) === version)),
  );
  const causes = [
    labsOf(last) !== labsOf(now) &&
      `other labs count, ${labsOf(now)} with ${now.pointsMax} raw points instead of ${labsOf(last)} with ${last.pointsMax}`,
    changed.some(({ lab, code }) => code !== '' && versionOf(lab) === 'later') && 'new work',
    punctual !== '' && `the punctual version of lab ${punctual} counts`,
    earlier !== '' && `an earlier version of lab ${earlier} counts`,
    changed.some(({ code }) => code === '') && 'earlier work is not in this download',
    hasOtherPoints && differing('seed').some(({ code }) => code !== '') && 'other questions',
    hasOtherPoints && last.checks !== now.checks && 'other checks, since the kit has changed',
  ].filter((cause) => cause !== false);
  return hasOtherPoints && causes.length === 0 ? ['the same work was graded again'] : causes;
};

const decisionCauses = ({ decisions: last }: Standing, { decisions: now }: Standing): string[] => [
  ...now.filter((text) => !hasDecision(last, text)).map((text) => `your decision: ${text}`),
  ...last.filter((text) => !hasDecision(now, text)).map((text) => `a decision is gone: ${text}`),
];

const adjustmentCauses = (last: Standing, now: Standing): string[] =>
  (['weights', 'penalties'] as const).flatMap((kind) => {
    const [before, after] = [last[kind] || 'none', now[kind] || 'none'];
    return before === after ? [] : `${kind}: now ${after}, before ${before}`;
  });

/**
 * Lists the causes of a student's change, or none if nothing has changed. New work is listed even if an override hides
 * it, so that the teacher can decide again.
 */
const causesOf = (last: Standing, graded: GradedStudent): readonly string[] => {
  const now = standingOf(graded);
  if (now.mark === null) return last.mark === null ? [] : whyEmpty(graded);
  const result = last.result ?? now.result;
  const decided = [...decisionCauses(last, now), ...adjustmentCauses(last, now)];
  const hasOtherPoints = result.points !== now.result.points;
  const hasOtherLabs = labsOf(result) !== labsOf(now.result);
  if (last.mark === now.mark && !hasOtherPoints && !hasOtherLabs) return decided;

  const causes = [...resultCauses(result, now.result, graded.adjustments), ...decided];
  const arePointsHidden =
    (last.mark ?? result.points) !== result.points || now.mark !== now.result.points;
  if (hasOtherPoints && arePointsHidden) {
    causes.push(`the checks gave ${result.points}, and now give ${now.result.points}`);
  }
  if (causes.length > 0) return causes;
  if (last.mark === null) return ['the reason for the empty mark is gone'];
  return last.result
    ? [`marks.csv was edited or lost, and only marks in ${DECISIONS_FILE} last`]
    : ['the earlier result is deleted, so the cause is not known'];
};

/** Returns the changes that the marks alone do not show: a different maximum, and the grades on a platform's scale. */
const scalesOf = (
  { mark: before, markMax: beforeMax }: Standing,
  graded: GradedStudent,
  layouts: readonly Layout[],
): Pick<Change, 'pointsMax' | 'grade'> => {
  const [after, afterMax] = [markOf(graded), markMaxOf(graded)];
  if (before === null || beforeMax === undefined || after === undefined) return {};
  const pointsMax = beforeMax !== afterMax && { before: beforeMax, after: afterMax };
  const layout = layouts.find(({ gradeMax }) => gradeMax !== undefined);
  const isScaled = layout && (pointsMax || (before !== after && layout.gradeMax !== afterMax));
  const grade = isScaled && {
    platform: layout.platform,
    before: gradeOf(layout, { points: before, pointsMax: beforeMax }),
    after: gradeOf(layout, { points: after, pointsMax: afterMax }),
    max: layout.gradeMax!,
  };
  return { ...(pointsMax && { pointsMax }), ...(grade && { grade }) };
};

/** Names a new time zone as a cause, if it may have changed a penalty or the version that counts. */
const zoneCauses = (last: Standing, graded: GradedStudent, newZones?: string): string[] => {
  const now = standingOf(graded);
  const isAboutTime =
    (last.penalties ?? '') !== now.penalties || graded.adjustments.some(({ versions }) => versions);
  return newZones && last.mark !== now.mark && isAboutTime && hasLocalTime(graded)
    ? [`times without a zone are now read in ${newZones}`]
    : [];
};

/**
 * Returns the changes since the last run. The first run has none.
 *
 * @param newZones The time zones of this run, unless the last run is known to have had the same.
 */
export const changesSince = (
  lastRun: readonly Standing[],
  students: readonly GradedStudent[],
  layouts: readonly Layout[] = [],
  newZones?: string,
): readonly Change[] => {
  if (lastRun.length === 0) return [];
  const standings = new Map(lastRun.map((standing) => [standing.student, standing]));
  const names = new Set(students.map(({ student }) => student.name));
  const present = students.map((graded): Change => {
    const last = standings.get(graded.student.name);
    return {
      student: graded.student.name,
      before: last?.mark ?? null,
      after: markOf(graded) ?? null,
      causes: last
        ? [...causesOf(last, graded), ...zoneCauses(last, graded, newZones)]
        : ['new in the class'],
      ...(last && scalesOf(last, graded, layouts)),
    };
  });
  const gone = lastRun
    .filter(({ student }) => !names.has(student))
    .map(({ student, mark }) => ({
      student,
      before: mark,
      after: null,
      causes: ['no longer in the class'],
    }));
  return [...present.filter(({ causes }) => causes.length > 0), ...gone];
};

const fromTo = (before: number | string, after: number | string): string =>
  before === after ? `still ${after}` : `from ${before} to ${after}`;

/** Describes a change: `from 65 to 100: new work; on Moodle's scale of 20, from 13 to 20`. */
export const changeText = ({ before, after, causes, pointsMax, grade }: Change): string => {
  const marks = pointsMax
    ? fromTo(`${before} of ${pointsMax.before}`, `${after} of ${pointsMax.after}`)
    : fromTo(before ?? 'no mark', after ?? 'no mark');
  const scaled = grade
    ? `; on ${capital(grade.platform)}'s scale of ${grade.max}, ${fromTo(grade.before, grade.after)}`
    : '';
  return `${marks}: ${causes.join('; ')}${scaled}`;
};
