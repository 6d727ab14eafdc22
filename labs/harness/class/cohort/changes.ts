/** Which marks differ from those of the last run, and why. */
import { listed } from '../../context/layout.ts';
import { penaltiesText, weightsText } from './adjustments.ts';
import { DECISIONS_FILE } from './decisions.ts';
import { type Change, type GradedStudent, markOf, whyEmpty } from './graded.ts';
import type { History, Standing } from './history.ts';
import { resultOf } from './last-run.ts';

type Result = Required<Standing>['result'];

const standingOf = (graded: GradedStudent): Required<Standing> => ({
  student: graded.student.name,
  mark: markOf(graded) ?? null,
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

/** All that can have given other points. */
const resultCauses = (last: Result, now: Result): readonly string[] => {
  const differing = (fact: 'code' | 'seed'): Result['labs'] =>
    now.labs.filter((lab) =>
      last.labs.some((old) => old.lab === lab.lab && old[fact] !== lab[fact]),
    );
  const hasOtherPoints = last.points !== now.points;
  const causes = [
    labsOf(last) !== labsOf(now) &&
      `other labs count, ${labsOf(now)} with ${now.pointsMax} raw points instead of ${labsOf(last)} with ${last.pointsMax}`,
    differing('code').some(({ code }) => code !== '') && 'new work',
    differing('code').some(({ code }) => code === '') && 'earlier work is not in this download',
    hasOtherPoints && differing('seed').some(({ code }) => code !== '') && 'other questions',
    hasOtherPoints && last.checks !== now.checks && 'other checks, since the kit has changed',
  ].filter((cause) => cause !== false);
  return hasOtherPoints && causes.length === 0 ? ['the same work was graded again'] : causes;
};

const decisionCauses = ({ decisions: last }: Standing, { decisions: now }: Standing): string[] => [
  ...now.filter((text) => !last.includes(text)).map((text) => `your decision: ${text}`),
  ...last.filter((text) => !now.includes(text)).map((text) => `a decision is gone: ${text}`),
];

const adjustmentCauses = (last: Standing, now: Standing): string[] =>
  (['weights', 'penalties'] as const).flatMap((kind) => {
    const [before, after] = [last[kind] || 'none', now[kind] || 'none'];
    return before === after ? [] : `${kind}: now ${after}, before ${before}`;
  });

/** None if nothing has changed. New work behind an override is listed too, so that the teacher can decide again. */
const causesOf = (last: Standing, graded: GradedStudent): readonly string[] => {
  const now = standingOf(graded);
  if (now.mark === null) return last.mark === null ? [] : whyEmpty(graded);
  const result = last.result ?? now.result;
  const decided = [...decisionCauses(last, now), ...adjustmentCauses(last, now)];
  const hasOtherPoints = result.points !== now.result.points;
  const hasOtherLabs = labsOf(result) !== labsOf(now.result);
  if (last.mark === now.mark && !hasOtherPoints && !hasOtherLabs) return decided;

  const causes = [...resultCauses(result, now.result), ...decided];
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

/** None after the first run. */
export const changesSince = (
  lastRun: readonly Standing[],
  students: readonly GradedStudent[],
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
      causes: last ? causesOf(last, graded) : ['new in the class'],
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

/** `from 65 to 100: new work`. */
export const changeText = ({ before, after, causes }: Change): string => {
  const [from, to] = [before ?? 'no mark', after ?? 'no mark'];
  return `${from === to ? `still ${to}` : `from ${from} to ${to}`}: ${causes.join('; ')}`;
};
