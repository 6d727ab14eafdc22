/**
 * The result of grading one lab: the one thing that graders write. Everything that is printed or
 * reported is a function of it. It holds no wall-clock time, so two machines write the same bytes.
 */
import type { Figure, Finding, Goal, Place, TraceLine, Verb } from '#checkpoint';
import type { CheckVerdict } from '../context/verdict.ts';

export type { CheckVerdict };

/** A line of the learner's own. */
export interface SourceLine {
  /** From the graded folder: `clock.ts`. */
  readonly file: string;
  /** From 1. */
  readonly line: number;
  readonly symbol?: string;
}

export interface RuleResult {
  readonly name: string;
  readonly holds: boolean;
}

/** An export of the learner's, in whose place the reference's has run. */
export interface StandIn extends Place {
  /** The id of the check that the learner's fails. */
  readonly fails: string;
}

/** Inputs that fail and cost no points, because other checks report their cause. */
export interface LeftOutInputs {
  readonly inputs: number;
  readonly reportedBy: readonly string[];
}

/** What a check did not hold against the code, so that a slip is charged once. */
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
  /** Inputs tried. */
  readonly tried: number;
  /**
   * A failed check: what is wrong, shown by the smallest input that fails. A blocked check: what the other lab does
   * wrong.
   */
  readonly finding?: Finding;
  /** What the code itself did wrong, where no law was needed to see it: one line. */
  readonly reason?: string;
  /** Beside a `reason`: what the code was given, in words. */
  readonly input?: string;
  readonly where?: SourceLine;
  /** A check that this one stands on, and that is not written yet. */
  readonly waitsFor?: string;
  /** Of a blocked check: the number of the learner's other lab that is at fault. */
  readonly blockedBy?: string;
  /** With the verdict `environment`: no input has failed, but some measure memory, which a browser cannot do. */
  readonly needsTerminal?: boolean;
  /** The task of the stub's body that was reached. */
  readonly task?: string;
  /** Replays the failing input: `npm run lab replay TOKEN`. */
  readonly token?: string;
  /** How many events that replay lists. */
  readonly events?: number;
  /** What the code printed while this check ran, capped. */
  readonly printed?: string;
  /** The same with the names of the trace, where nodes of a world printed it; capped in front. */
  readonly printedByNodes?: string;
  /** It looks at `answers.ts`: `npm run lab 07 case` shows what is asked. */
  readonly asks?: boolean;
  /** What a pass says. */
  readonly proved?: string;
  /** Of a passed check that sets a harder goal. */
  readonly goal?: Goal;
  /** Of the passed check that has the lab's figure, if the grading was `withProgress`. */
  readonly figure?: Figure;
  /** Of a failed check that has rules, if the grading was `withProgress`. At least one does not hold. */
  readonly rules?: readonly RuleResult[];
}

/** Whether a check failed because `answers.ts` cannot be loaded, while the code can. Its `reason` says why. */
export const hasBrokenAnswers = ({ verdict, tried, where, reason = '' }: CheckResult): boolean =>
  verdict === 'fail' && tried === 0 && where !== undefined && reason.startsWith('answers.ts');

/** The end of the reason of a failure that a later Node.js does not have. */
export const NEEDS_NEWER_NODE = /, which Node\.js \d+ lacks; Node\.js \d+ has it$/;

export const needsNewerNode = ({ reason = '' }: { readonly reason?: string }): boolean =>
  NEEDS_NEWER_NODE.test(reason);

/** A failure that costs no points: what a probe of a passed check has found. */
export interface Remark extends Pick<CheckResult, 'finding' | 'reason'> {
  /** The id of the check. */
  readonly check: string;
  /** The name of the probe. */
  readonly name: string;
  /** One line: what goes wrong with which input. */
  readonly text: string;
  /** That input in full, in words. */
  readonly input: string;
  readonly where: SourceLine;
}

/** The code could not be loaded at all. */
export interface LoadProblem {
  /** `syntax`, `import`: forbidden or not found; `threw`: a module threw; `export`: a name is missing. */
  readonly kind: 'syntax' | 'import' | 'threw' | 'export' | 'ended' | 'time' | 'memory';
  /** One line, in words. */
  readonly reason: string;
  readonly where?: SourceLine;
}

export interface Result {
  readonly schema: 'murmuration/result/1';
  readonly lab: string;
  /** What was graded: `mine`, `solution`, `reference` or a path. */
  readonly subject: string;
  readonly seed: string;
  /** SHA-256 over the graded files, hexadecimal. */
  readonly code: string;
  readonly problem?: LoadProblem;
  readonly checks: readonly CheckResult[];
  /** In the order of the checks. A result that an earlier release has stored has no such list. */
  readonly remarks?: readonly Remark[];
  readonly points: number;
  readonly pointsMax: number;
  readonly notCovered: string;
}

/** A failing input, replayed. */
export interface Replay extends Pick<Allowance, 'standIns'> {
  readonly check: string;
  readonly law: string;
  readonly verdict: CheckVerdict;
  /** The code is the one that failed; otherwise the same input met other code. */
  readonly sameCode: boolean;
  /** The answer is the one that failed, from the token, whatever the code answers now. */
  readonly isKept?: boolean;
  /** The id of another check that reports the cause of this failure. */
  readonly reportedBy?: string;
  readonly finding?: Finding;
  readonly reason?: string;
  readonly input?: string;
  readonly where?: SourceLine;
  /** What the code printed meanwhile, capped. */
  readonly printed?: string;
  /** The same with the names of the trace, where nodes of a world printed it; capped in front. */
  readonly printedByNodes?: string;
  /** Every event, not only the first eight. */
  readonly events: readonly TraceLine[];
}

/** Exit codes by verdict, first the one that decides where several hold. */
const EXITS: readonly (readonly [CheckVerdict, number])[] = [
  ['defect', 5],
  ['environment', 4],
  ['fail', 1],
  ['unfinished', 3],
  ['blocked', 2],
];

/** What the exit code depends on. */
interface Verdicts {
  readonly problem?: LoadProblem;
  readonly checks: readonly { readonly verdict: CheckVerdict }[];
}

/** The exit code of a result, as every command of the kit counts. */
export const exitCodeOf = ({ problem, checks }: Verdicts): number => {
  if (problem) return 1;
  const found = EXITS.find(([verdict]) => checks.some((check) => check.verdict === verdict));
  return found?.[1] ?? 0;
};
