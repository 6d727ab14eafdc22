/**
 * Defines the result of grading one lab, which is the grader's only output. Everything that is printed or reported is
 * computed from it. A result holds no wall-clock time, so two machines write the same bytes.
 */
import type { Figure, Finding, Goal, Place, TraceLine, Verb } from '#checkpoint';
import type { CheckVerdict } from '../context/verdict.ts';

export type { CheckVerdict };

/** A line in the learner's code. */
export interface SourceLine {
  /** The path relative to the graded folder: `clock.ts`. */
  readonly file: string;
  /** Lines count from 1. */
  readonly line: number;
  readonly symbol?: string;
  /** Other functions of the file that can be at fault instead. */
  readonly or?: readonly string[];
  /** Whether `line` is only where `symbol` begins, so that no text names it and no editor marks it. */
  readonly isLineUnknown?: boolean;
}

export interface RuleResult {
  readonly name: string;
  /**
   * Whether the rule holds. It is absent if the rule is not tested yet, because another mistake ended one of its runs.
   */
  readonly holds?: boolean;
}

/** An export of the learner's code that was replaced with the reference's version. */
export interface StandIn extends Place {
  /** The id of the check that the learner's version fails. */
  readonly fails: string;
}

/** Inputs that fail and cost no points, because other checks report their cause. */
export interface LeftOutInputs {
  readonly inputs: number;
  readonly reportedBy: readonly string[];
}

/** An allowance lists the mistakes that a check excused, so that a small mistake costs points only once. */
export interface Allowance {
  readonly standIns?: readonly StandIn[];
  readonly leftOut?: LeftOutInputs;
}

export interface CheckResult extends Allowance {
  readonly id: string;
  readonly verb: Verb;
  readonly law: string;
  readonly verdict: CheckVerdict;
  readonly points: number;
  readonly pointsMax: number;
  /** The number of inputs that were tried. */
  readonly tried: number;
  /** The explanation of a failure, for the smallest failing input. In a blocked check, it is about the other lab. */
  readonly finding?: Finding;
  /** A one-line explanation of a problem other than a broken law, such as an exception or a timeout. */
  readonly reason?: string;
  /** A description of the input that `reason` is about. */
  readonly input?: string;
  readonly where?: SourceLine;
  /** The id of an unfinished check that this check depends on. */
  readonly waitsFor?: string;
  /** The number of the learner's other lab that causes the verdict `blocked`. */
  readonly blockedBy?: string;
  /**
   * Whether the verdict is `environment` because no input failed but some measure memory, which a browser cannot do.
   */
  readonly needsTerminal?: boolean;
  /** The task whose `todo` was called. */
  readonly task?: string;
  /** The token that replays the failing input: `npm run lab replay TOKEN`. */
  readonly token?: string;
  /** The number of events that a replay of the token lists. */
  readonly events?: number;
  /** The code's console output during this check, truncated at the end. */
  readonly printed?: string;
  /** The console output of simulated nodes, with the names that the trace uses, truncated at the beginning. */
  readonly printedByNodes?: string;
  /** Whether the check has a question for `answers.ts`. A command such as `npm run lab 07 questions` shows the question. */
  readonly asks?: boolean;
  /** The message for a pass. */
  readonly proved?: string;
  /** The harder goal, if the check has one and has passed. */
  readonly goal?: Goal;
  /** The lab's figure (a number to beat), if this check measures it, has passed, and was graded `withProgress`. */
  readonly figure?: Figure;
  /** The result of each rule, if the check failed and was graded `withProgress`. At least one rule does not hold. */
  readonly rules?: readonly RuleResult[];
}

/** Returns whether a check failed because `answers.ts` does not load although the code does. `reason` has the cause. */
export const hasBrokenAnswers = ({ verdict, tried, where, reason = '' }: CheckResult): boolean =>
  verdict === 'fail' && tried === 0 && where !== undefined && reason.startsWith('answers.ts');

/** Matches the `reason` of a failure that another Node.js would not have. Stored results may name a version. */
export const NEEDS_NEWER_NODE = /, which (?:this Node\.js|Node\.js \d+) lacks; Node\.js .* has it$/;

export const needsNewerNode = ({ reason = '' }: { readonly reason?: string }): boolean =>
  NEEDS_NEWER_NODE.test(reason);

/** Matches the `reason` of a failure in which the step counter has stopped the code. */
export const OUT_OF_STEPS =
  /(?:has not ended|still working) after [\d ]+ steps|actions in one handler/;

/** Returns whether the time limit has ended a check, so that its verdict may depend on the computer. */
export const hasTimedOut = ({ reason = '' }: { readonly reason?: string }): boolean =>
  /was still running after [\d.]+ s/.test(reason);

/** A remark is a failure that a probe (a set of extra inputs) of a passed check has found. It costs no points. */
export interface Remark extends Pick<CheckResult, 'finding' | 'reason'> {
  /** The id of the check. */
  readonly check: string;
  /** The name of the probe. */
  readonly name: string;
  /** A one-line description of the failure and its input. */
  readonly text: string;
  /** A full description of the failing input. */
  readonly input: string;
  readonly where: SourceLine;
}

/** The reason why the code could not be loaded at all. */
export interface LoadProblem {
  /**
   * The kind of problem. `import` is a forbidden or missing file, `threw` is an exception while a module loads, and
   * `export` is a missing name. The last three kinds tell how the code was stopped. `time` includes steps.
   */
  readonly kind: 'syntax' | 'import' | 'threw' | 'export' | 'ended' | 'time' | 'memory';
  /** A one-line explanation. */
  readonly reason: string;
  readonly where?: SourceLine;
}

export interface Result {
  readonly schema: 'murmuration/result/1';
  readonly lab: string;
  /** The name of the graded code: `mine`, `solution`, `reference` or a path. */
  readonly subject: string;
  readonly seed: string;
  /** The SHA-256 hash of the graded files, in hexadecimal. */
  readonly code: string;
  readonly problem?: LoadProblem;
  readonly checks: readonly CheckResult[];
  /** The remarks, in the order of the checks. A result that an earlier release has stored has no such list. */
  readonly remarks?: readonly Remark[];
  readonly points: number;
  readonly pointsMax: number;
  readonly notCovered: string;
}

/** The result of replaying a failing input. */
export interface Replay extends Pick<Allowance, 'standIns'> {
  readonly check: string;
  readonly law: string;
  readonly verdict: CheckVerdict;
  /** Whether the replayed code is the same as the code that failed. */
  readonly sameCode: boolean;
  /** Whether the replay used the failing answer from the token instead of the current answer. */
  readonly isKept?: boolean;
  /** The id of another check that reports the cause of this failure. */
  readonly reportedBy?: string;
  readonly finding?: Finding;
  readonly reason?: string;
  readonly input?: string;
  readonly where?: SourceLine;
  /** The code's console output during the replay, truncated at the end. */
  readonly printed?: string;
  /** The console output of simulated nodes, with the names that the trace uses, truncated at the beginning. */
  readonly printedByNodes?: string;
  /** All events of the run. A finding's trace has at most eight. */
  readonly events: readonly TraceLine[];
}

/** The exit code for each verdict. If a result has several of these verdicts, the first in this list decides. */
const EXITS: readonly (readonly [CheckVerdict, number])[] = [
  ['defect', 5],
  ['environment', 4],
  ['fail', 1],
  ['unfinished', 3],
  ['blocked', 2],
];

/** The fields of a result that determine the exit code. */
interface Verdicts {
  readonly problem?: LoadProblem;
  readonly checks: readonly { readonly verdict: CheckVerdict }[];
}

/** Returns the exit code for a result. Every command of the kit uses the same codes. */
export const exitCodeOf = ({ problem, checks }: Verdicts): number => {
  if (problem) return 1;
  const found = EXITS.find(([verdict]) => checks.some((check) => check.verdict === verdict));
  return found?.[1] ?? 0;
};
