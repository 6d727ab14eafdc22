/**
 * Makes sure that a slip (a small mistake) costs points in only one check of lab 15 (Raft): a run is left out if the
 * first law that it breaks has already failed an earlier check.
 *
 * The evidence is the failure that the earlier check reports, or one of its scenes (fixed schedules) that breaks the
 * same law. A mistake that the scenes show may occur in nearly every run, so such a run is still searched for a second
 * mistake.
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
  /**
   * Whether this input is a control, which must pass to confirm the cause of a failure. A known mistake may show in
   * every run, so a control passes if it shows no other mistake.
   */
  readonly isControl?: boolean;
}

export interface Run extends RaftRun {
  /**
   * One item for each law of `lawsBrokenIn`: the id of the earlier check with a scene that breaks that law too, or
   * null.
   */
  readonly shownBy?: readonly (string | null)[];
}

/**
 * A check of the service alone runs on the reference's Raft, so the checks of the learner's Raft cannot explain its
 * failure.
 */
const tasksBefore = (task: Task): readonly Task[] =>
  task.subject === 'service' ? [] : TASKS.slice(0, TASKS.indexOf(task));

const lawsUpTo = (task: Task): readonly Law[] =>
  TASKS.slice(0, TASKS.indexOf(task) + 1).flatMap(({ laws }) => laws);

/** The laws of this task and the earlier ones that a run breaks, without mere consequences. */
export const lawsBrokenIn = (run: RaftRun, task: Task): readonly Law[] =>
  mistakesIn(turnsOf(run), lawsUpTo(task)).laws;

const judgesOf = (law: Law, task: Task): readonly Task[] =>
  tasksBefore(task).filter((each) => lawsUpTo(each).includes(law));

/**
 * Adds the evidence of earlier checks' scenes to a run. These scenes are played only if the run breaks one of their
 * laws.
 */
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

/** The mistake that a check finds in a run. */
interface Charge {
  readonly finding: Finding;
  /** The broken law. It is undefined for a missed goal, and for a history that is not linearizable. */
  readonly law?: Law | undefined;
  /** The check whose scenes show this mistake. */
  readonly shownBy?: string;
  /** Whether the mistake counts in this check, whatever earlier checks report. */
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

/** A cache, because the grader asks about one failure many times: once for each later failure that it may explain. */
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

/** Returns a value that is equal for two failures if they show the same mistake. */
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
