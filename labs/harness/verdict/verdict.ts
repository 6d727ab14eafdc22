/**
 * Turns a result into a verdict: plain JSON data that says what a learner is told, and what they can do next. The
 * terminal and the reports render it. It has no commands, widths or colours, and this folder runs in a browser too.
 */
import type { Lab } from '#labs/catalog.ts';
import { counted } from '../context/layout.ts';
import type { Best } from '../context/state.ts';
import { passNotes } from '../grading/allowance.ts';
import type { CheckResult, LoadProblem, Result } from '../grading/result.ts';
import { explainCheck, type ExplainedCheck } from './check.ts';
import { explainFigure, type ExplainedFigure } from './figure.ts';
import { nextFor, type GradingMode, type NextStep } from './next.ts';

/** Holds what a verdict depends on, besides the result and the lab. */
export interface Situation extends GradingMode {
  readonly best?: Best | undefined;
}

export interface ExplainedProblem extends LoadProblem {
  /** The reason without its file and line. */
  readonly headline: string;
  readonly toDo?: string;
}

interface Passed {
  readonly state: 'passed';
  readonly goals: readonly string[];
  readonly figure?: ExplainedFigure;
  readonly shown?: never;
}

interface NotLoaded {
  readonly state: 'not-loaded';
  readonly problem: ExplainedProblem;
  readonly shown?: never;
  readonly next: NextStep;
}

interface Open {
  readonly state: 'open';
  /** This sentence is there if no check fails, and some of several checks are not written. */
  readonly progress?: string;
  /** This check is shown in full. Its `step` is the learner's current step. */
  readonly shown: ExplainedCheck;
  readonly next: NextStep;
}

interface ExplainedResult extends Result {
  readonly checks: readonly ExplainedCheck[];
  /** Notes that name the checks which pass with a stand-in (a function of the reference), or with inputs left out. */
  readonly notes: readonly string[];
}

/** A pass has no next step here, because that depends on the learner's progress in the whole course. */
export type Verdict = ExplainedResult & (Passed | NotLoaded | Open);
export type VerdictIn<State extends Verdict['state']> = Extract<Verdict, { readonly state: State }>;

/**
 * Chooses the check that is shown in full: a defect of the kit first, then what is written and wrong, then what is not
 * written. A check that needs the terminal comes last, so that it holds up no other.
 */
export const firstOpen = <Check extends Pick<CheckResult, 'verdict' | 'needsTerminal'>>(
  checks: readonly Check[],
): Check | undefined =>
  checks.find(({ verdict }) => verdict === 'defect') ??
  checks.find(({ verdict }) => verdict === 'fail') ??
  checks.find(({ verdict }) => verdict === 'unfinished') ??
  checks.find(({ verdict, needsTerminal }) => verdict !== 'pass' && !needsTerminal) ??
  checks.find(({ verdict }) => verdict !== 'pass');

const progressOf = (checks: readonly CheckResult[], shown: CheckResult): string | undefined => {
  const waiting = checks.filter(({ verdict }) => verdict === 'unfinished').length;
  const passed = checks.filter(({ verdict }) => verdict === 'pass').length;
  const deferred = checks.filter(({ needsTerminal }) => needsTerminal).length;
  if (checks.length === 1 || waiting === 0 || waiting + passed + deferred < checks.length)
    return undefined;
  const rest =
    deferred === 0 ? '' : `, ${deferred} ${deferred === 1 ? 'needs' : 'need'} the terminal`;
  const score = `${passed} of ${counted(checks.length, 'check')} pass${rest}`;
  return passed === 0
    ? `Not started: ${score}. Begin with ${shown.id}.`
    : `In progress: ${score}, and none fails.`;
};

const explainProblem = (problem: LoadProblem): ExplainedProblem => {
  const { where, reason } = problem;
  if (!where) return { ...problem, headline: reason };
  const place = `${where.file}:${where.line} `;
  const headline = reason.startsWith(place) ? reason.slice(place.length) : reason;
  return { ...problem, headline, toDo: 'fix that line' };
};

const goalsOf = (checks: readonly CheckResult[]): readonly string[] =>
  checks.flatMap(({ id, goal }) =>
    goal ? `${goal.isMet ? 'met' : 'optional, not met yet'} (${id}): ${goal.text}` : [],
  );

/** Returns the result with all that is decided about it, so a renderer needs nothing else. */
export const verdictOf = (
  result: Result,
  lab: Pick<Lab, 'number' | 'steps'>,
  situation: Situation = {},
): Verdict => {
  const checks = result.checks.map((check) => explainCheck(check, lab));
  const common: ExplainedResult = { ...result, checks, notes: passNotes(checks) };
  if (result.problem) {
    const next: NextStep = { kind: situation.watching || situation.isCopy ? 'grade' : 'watch' };
    return { ...common, state: 'not-loaded', problem: explainProblem(result.problem), next };
  }
  const shown = firstOpen(checks);
  if (!shown) {
    const figure = explainFigure(result, situation.best);
    return { ...common, state: 'passed', goals: goalsOf(checks), ...(figure && { figure }) };
  }
  const progress = progressOf(checks, shown);
  const next = nextFor(shown, lab.number, situation);
  return { ...common, state: 'open', ...(progress && { progress }), shown, next };
};
