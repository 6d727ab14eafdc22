/**
 * Lets a learner try an answer by hand in the workbench: runs its steps on the nodes of the question, and judges them
 * with the question's check.
 */
import type { Check } from '../../../checkpoint.ts';
import { withDecisions } from '../../../harness/play/decisions.ts';
import type { Turn } from '../../../harness/play/turns.ts';
import type { Beginning, PlayedSchedule, Whose } from '../../../harness/play/world.ts';
import type { Recording } from '../../../../reference/picture/recording.ts';

/**
 * An answer must have fewer steps than this, but a longer schedule can help to find it. The limit is low, because these
 * runs have no timeout.
 */
const STEPS_MAX = 20;

/** @param check A check that has `byHand`. */
export const beginningOfQuestion = (
  check: Check,
  input: unknown,
): Omit<Beginning, 'operations'> => {
  const { verbs, examples, stepsMax, nameOf, goalOf, play } = check.byHand!;
  return {
    title: `Question ${check.id}, ${nameOf(input)}`,
    names: play(input, [], true).recording.names,
    steps: [],
    verbs,
    examples,
    question: { goal: goalOf(input), stepsMax, lines: check.question!(input).lines },
  };
};

/**
 * Returns why the steps are not an answer, if they are not. The check's own messages suit a finished answer, so an
 * unfinished schedule gets milder ones.
 */
const objectionTo = (check: Check, input: unknown, steps: Turn): string | undefined => {
  const finding = check.judge(input, steps);
  if (!finding) return undefined;
  const { play, stepsMax } = check.byHand!;
  if (!play(input, steps, true).reachesGoal) return 'The goal is not reached yet';
  return steps.length > stepsMax
    ? 'The goal is reached, but with too many steps. One typed step may replace several'
    : finding.headline;
};

/** @throws Error if the question does not allow one of the steps. */
export const playQuestion = (
  check: Check,
  input: unknown,
  steps: Turn,
  whose: Whose,
): PlayedSchedule => {
  const { refusalOf, play } = check.byHand!;
  const refusal = steps.map((step) => refusalOf(input, step)).find(Boolean);
  if (refusal !== undefined) throw new Error(refusal);
  if (steps.length > STEPS_MAX)
    throw new Error(`A question is played for ${STEPS_MAX} steps. Go back to an earlier step`);
  const titled = (run: Omit<Recording, 'title'>): Recording => ({
    ...run,
    title: `Question ${check.id}`,
    events: withDecisions(run.events),
  });
  const { outcome, recording, ending } = play(input, steps, whose === 'mine');
  if (steps.length === 0) return { recording: titled(recording) };
  return {
    recording: titled(recording),
    ...(ending && { ending: titled(ending) }),
    answer: { outcome, objection: objectionTo(check, input, steps) },
  };
};
