/**
 * A slip is charged once: a run is left out if the first law that it breaks has failed an earlier check.
 *
 * The evidence is the failure which that check reports, or one of its scenes that breaks the same law. A mistake that the
 * scenes show may be in nearly every run, so such a run is still searched for a second mistake.
 */
import type { Cause, FailedInput, Finding } from '#checkpoint';
import type { RaftRun, Schedule } from '#labs/harness/raft-world/run.ts';
import { turnsOf } from '#labs/harness/raft-world/turns.ts';
import { mistakesIn } from './consequences.ts';
import { judgeRun, judgeSafety } from './judge.ts';
import type { Law } from './laws/law.ts';
import { TASKS, type Task } from './tasks.ts';

export interface Input extends Schedule {
  /** The first of a task's `scenes`, another of them, or any input after them. The learner's own schedules have no kind. */
  readonly kind?: 'first' | 'scene' | 'further';
  /** A known mistake may show in every run. A control passes if it shows nothing else. */
  readonly isControl?: boolean;
}

export interface Run extends RaftRun {
  /** For each law of its `mistakesIn`: the earlier check with a scene that breaks it too, or null. */
  readonly shownBy?: readonly (string | null)[];
}

/** The service alone runs on the reference's Raft, so the checks of the learner's Raft explain nothing there. */
const tasksBefore = (task: Task): readonly Task[] =>
  task.subject === 'service' ? [] : TASKS.slice(0, TASKS.indexOf(task));

const lawsUpTo = (task: Task): readonly Law[] =>
  TASKS.slice(0, TASKS.indexOf(task) + 1).flatMap(({ laws }) => laws);

/** The laws of this task and the earlier ones that a run breaks, without mere consequences. */
export const lawsBrokenIn = (run: RaftRun, task: Task): readonly Law[] =>
  mistakesIn(turnsOf(run), lawsUpTo(task)).laws;

const judgesOf = (law: Law, task: Task): readonly Task[] =>
  tasksBefore(task).filter((each) => lawsUpTo(each).includes(law));

/** The run with the evidence of earlier scenes. They are played only if it breaks one of their laws. */
export const withEvidence = (
  run: RaftRun,
  task: Task,
  brokenInScenes: (task: Task) => readonly Law[],
): Run => ({
  ...run,
  shownBy: lawsBrokenIn(run, task).map(
    (law) => judgesOf(law, task).find((each) => brokenInScenes(each).includes(law))?.id ?? null,
  ),
});

/** What a check holds against a run. */
interface Charge {
  readonly finding: Finding;
  /** None for a missed goal, and for a history that is not linearizable. */
  readonly law?: Law | undefined;
  /** The check whose scenes show this mistake. */
  readonly shownBy?: string;
  /** It counts, whatever earlier checks report. */
  readonly isOwn: boolean;
}

/**
 * A check's own laws always count in its scenes. Its first scene must also make progress, so that code which does nothing
 * gets no points.
 */
const chargeOf = ({ kind, isControl }: Input, run: Run, task: Task): Charge | undefined => {
  const finding = judgeRun(run, lawsUpTo(task));
  if (!finding) return undefined;
  if (!kind) return { finding, isOwn: true };
  const { laws, mayDamage, mayStall } = mistakesIn(turnsOf(run), lawsUpTo(task));
  const isScene = kind !== 'further';
  const own = isScene && (kind === 'first' ? judgeRun : judgeSafety)(run, task.laws);
  const [law] = laws;
  const shownBy = run.shownBy?.[0];
  if (!shownBy) return { finding, law, isOwn: law ? Boolean(own) : isScene };
  const second = laws.find((_, place) => !run.shownBy![place]);
  if (second) return { finding: judgeRun(run, [second])!, law: second, isOwn: Boolean(own) };
  const outcome = !mayDamage && (mayStall ? judgeSafety : judgeRun)(run, []);
  if (outcome) return { finding: outcome, isOwn: isScene };
  return own || !isControl ? { finding, law, shownBy, isOwn: Boolean(own) } : undefined;
};

/** The grader asks about one failure many times, for each later failure that it may explain. */
const charges = new WeakMap<Run, Charge>();
const chargeFor = (
  { input, observation: run }: FailedInput<Input, Run>,
  task: Task,
): Charge | undefined => {
  if (run && !charges.has(run)) charges.set(run, chargeOf(input, run, task)!);
  return run && charges.get(run);
};

export const findingFor = (input: Input, run: Run, task: Task): Finding | undefined =>
  chargeOf(input, run, task)?.finding;

/** What two failures have in common if they show one mistake. */
const mistakeOf = (failed: FailedInput<Input, Run>, task: Task): Law | string | undefined =>
  chargeFor(failed, task)?.law ?? failed.finding?.diagnosis ?? failed.thrownAt;

export const causesFor = (failed: FailedInput<Input, Run>, task: Task): readonly Cause<Input>[] => {
  const { law, shownBy, isOwn = failed.input.kind !== 'further' } = chargeFor(failed, task) ?? {};
  if (isOwn || failed.observation?.shares) return [];
  const reports = (law ? judgesOf(law, task) : tasksBefore(task)).map((earlier): Cause<Input> => ({
    check: earlier.id,
    isSame: (theirs) =>
      mistakeOf(theirs as FailedInput<Input, Run>, earlier) === mistakeOf(failed, task),
  }));
  if (!shownBy) return reports;
  const control = failed.input.kind === 'first' && {
    control: { ...failed.input, isControl: true },
  };
  return [{ check: shownBy, ...control }, ...reports];
};
