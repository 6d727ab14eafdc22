/** Decides what a verdict, the feedback that a learner gets after a grading, says about one check. */
import type { Lab } from '#labs/catalog.ts';
import { PARENTHESES } from '../checks/parentheses.ts';
import { counted } from '../context/layout.ts';
import {
  hasBrokenAnswers,
  type CheckResult,
  type CheckVerdict,
  type RuleResult,
} from '../grading/result.ts';
import { helpFor, type HelpStep } from './next.ts';
import { stepOfCheck, type Step } from './step.ts';

export interface Fact {
  readonly name: 'input' | 'saw' | 'expected' | 'because' | 'reason';
  readonly text: string;
}

/** Names the rules of a large check that hold, those that do not, and those that are not tested yet. */
export interface RuleProgress {
  /** A text such as `2 of 5 rules hold`. */
  readonly summary: string;
  readonly holding: readonly string[];
  readonly broken: readonly string[];
  readonly untested: readonly string[];
}

/** Adds to the result of a check what a learner is told about it. */
export interface ExplainedCheck extends CheckResult {
  /** The verdict in words, such as `not written yet`. */
  readonly label: string;
  readonly headline: string;
  readonly facts: readonly Fact[];
  readonly progress?: RuleProgress;
  /** What the learner should do at the source line `where`. */
  readonly toDo?: string;
  /** This step of the lab's page explains the check, or the one in `finding.explainedBy`. */
  readonly step?: Step;
  readonly help: readonly HelpStep[];
}

export const WORDS: { readonly [Name in CheckVerdict]: string } = {
  pass: 'pass',
  fail: 'FAIL',
  unfinished: 'not written yet',
  blocked: 'blocked',
  environment: 'cannot run here',
  defect: 'kit defect',
};

type Evidence = Pick<CheckResult, 'finding' | 'reason'>;

/** Says in one sentence why a check does not pass, if that is known. */
export const causeOf = ({ finding, reason }: Evidence): string | undefined =>
  finding?.headline ?? reason;

/** A failure is headed by its cause, and any other check by its law. */
export const headlineOf = (check: Evidence & Pick<CheckResult, 'verdict' | 'law'>): string =>
  check.verdict === 'fail' ? (causeOf(check) ?? check.law) : check.law;

const factsOf = (check: CheckResult): readonly Fact[] => {
  const { verdict, finding, input, reason, where } = check;
  // A reason that the headline or `toDo` repeats is left out.
  const isRepeated = (verdict === 'unfinished' && where) || reason === headlineOf(check);
  const facts: readonly (readonly [Fact['name'], string | undefined])[] = [
    ['input', finding?.input ?? input],
    ['saw', finding?.saw],
    ['expected', finding?.expected],
    ['because', finding?.because],
    ['reason', isRepeated ? undefined : reason],
  ];
  return facts.flatMap(([name, text]) => (text === undefined ? [] : [{ name, text }]));
};

const progressOf = (rules: readonly RuleResult[]): RuleProgress => {
  const namesWith = (state: boolean | undefined): readonly string[] =>
    rules.filter(({ holds }) => holds === state).map(({ name }) => name);
  const [holding, broken, untested] = [namesWith(true), namesWith(false), namesWith(undefined)];
  const tested = counted(
    rules.length - untested.length,
    untested.length > 0 ? 'tested rule' : 'rule',
  );
  const summary = `${holding.length} of ${tested} ${holding.length === 1 ? 'holds' : 'hold'}`;
  return { summary, holding, broken, untested };
};

const toDoOf = (check: CheckResult): string | undefined => {
  const { verdict, task, where, asks, reason } = check;
  if (hasBrokenAnswers(check)) return 'fix that; your code keeps its points';
  if (verdict !== 'unfinished') return undefined;
  if (asks) {
    const advice = reason?.endsWith(PARENTHESES) ? `; ${PARENTHESES}` : '';
    return `read the question, and replace todo(...) there with your answer${advice}`;
  }
  const which = task === undefined ? '' : `task ${task}: `;
  return `${which}write ${where?.symbol ?? 'what is missing'} there in place of todo(...)`;
};

/** Explains one check. It needs no other check, so it works while a grading still runs. */
export const explainCheck = (check: CheckResult, lab: Pick<Lab, 'steps'>): ExplainedCheck => {
  const toDo = toDoOf(check);
  const step = stepOfCheck(lab, check.finding?.explainedBy ?? check.id);
  return {
    ...check,
    label: check.needsTerminal ? 'needs the terminal' : WORDS[check.verdict],
    headline: headlineOf(check),
    facts: factsOf(check),
    ...(check.rules && { progress: progressOf(check.rules) }),
    ...(toDo !== undefined && { toDo }),
    ...(step && { step }),
    help: helpFor(check),
  };
};
