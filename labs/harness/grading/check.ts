/**
 * Grades one check: runs it on its inputs, and explains a failure with the smallest failing input and a token, a short
 * string that replays this input.
 */
import type { Check } from '#checkpoint';
import { allowanceText } from './allowance.ts';
import { type Failure, NEEDS_TERMINAL } from './judge.ts';
import type { CheckResult } from './result.ts';
import { inputsOf, type JudgedInput, runCheck } from './run.ts';
import { decide, type Decision, type CheckContext, confirmedCause, withStandIns } from './slips.ts';
import { findEarlier, findSmallest, type FailingInput } from './smallest.ts';
import { answersProblemFor } from './subject.ts';
import type { LoadedCode, Seeds } from './target.ts';
import { type Token, writeToken, WRITTEN_CHARACTERS_MAX } from './token.ts';
import { printedIn } from './wire.ts';

/** The seeds and options of one grading run. */
export interface GradeOptions extends Seeds {
  /** The ids of the checks to grade. The default is all checks. */
  readonly checks?: readonly string[];
  /** Receives the result of each check, in the order in which the checks finish. */
  readonly onCheck?: (result: CheckResult) => void;
  /** A check to grade before all others. The result of the lab is the same with and without it. */
  readonly first?: FirstCheck;
  /**
   * Whether the result is for a learner who waits, and not for JSON or a report. The grader then also measures the lab's
   * figure, and tests the rules of a failed check. The points are the same.
   */
  readonly withProgress?: boolean;
  /** Whether only the first failure is read in full. The inputs and tokens of other failures are then not shrunk. */
  readonly showsOneFailure?: boolean;
  /** A signal that cancels grading. No further check starts, and the grader throws the signal's reason. */
  readonly signal?: AbortSignal;
}

export interface FirstCheck {
  readonly check: string;
  /** Receives the early result, unless the code cannot be loaded. */
  readonly onResult: (result: CheckResult) => void;
}

const headOf = ({ id, verb, law, points }: Check) => ({ id, verb, law, pointsMax: points });

/** Returns the basic result of a check that did not pass, with no points and no inputs tried. */
export const notPassed = (
  check: Check,
  reason: string,
  verdict: CheckResult['verdict'] = 'fail',
) => ({
  ...headOf(check),
  verdict,
  points: 0,
  tried: 0,
  reason,
});

const REMEMBERS = 'fails only after other inputs: a variable outside the function remembers them';

/**
 * Rewrites a failure whose input passes when it runs alone, which shows that the code keeps state between inputs. This
 * evidence replaces the check's explanation, because the check saw only one input.
 *
 * @param earlier A description of one earlier input that is enough to cause the failure.
 */
const remembered = (failure: Failure, earlier: string | undefined): Failure => {
  const after = (input: string | undefined) =>
    input !== undefined && earlier !== undefined && { input: `first ${earlier}\nthen ${input}` };
  if (!('finding' in failure)) {
    return { ...failure, reason: `${failure.reason}; ${REMEMBERS}`, ...after(failure.input) };
  }
  const finding = {
    ...failure.finding,
    ...after(failure.finding.input),
    headline: 'The result is wrong after an earlier input, and right without it',
    because: 'the result depends on this input alone, whatever the code was given before',
  };
  return { ...failure, finding };
};

/** Returns the fields of a token that identify the failing code. */
const originOf = ({ lab, bundle }: LoadedCode): Pick<Token, 'code' | 'isElective'> => ({
  code: bundle.code,
  isElective: lab.isElective === true,
});

/** Returns a token that holds the whole input, or undefined if the input cannot be serialized or is too long. */
export const writtenToken = (
  { id, written }: Check,
  seed: string,
  input: unknown,
  loaded: LoadedCode,
): string | undefined => {
  const choices = written?.write(input);
  return (
    choices && writeToken({ check: id, seed, choices, ...originOf(loaded) }, WRITTEN_CHARACTERS_MAX)
  );
};

/**
 * Shrinks a failing input, and returns the details of the failure with a token that replays it. Without `mayShrink`, it
 * only tests whether the input also fails alone, which a hint needs to know.
 */
const explain = async (
  inquiry: CheckContext,
  { standIns, misses, leftOutFor }: Decision,
  found: FailingInput,
  inputs: readonly unknown[],
  { kept = [], mayShrink }: { kept: readonly number[] | undefined; mayShrink: boolean },
) => {
  const { loaded, check } = inquiry;
  const { seed } = inquiry.seeds;
  const { code, runner } = withStandIns(loaded, standIns);
  const isLeftOut = async (judged: JudgedInput): Promise<boolean> =>
    leftOutFor.length < misses.length &&
    (await confirmedCause(judged, inquiry, standIns)) !== undefined;
  const tokenOf = (choices: readonly number[]) =>
    writeToken({ check: check.id, seed, choices: [...choices, ...kept], ...originOf(loaded) });
  const mayTry = (choices: readonly number[]) =>
    mayShrink && (check.written !== undefined || tokenOf(choices) !== undefined);
  const smallest = await findSmallest(code, runner, check, found, mayTry, isLeftOut);
  const token = check.written
    ? writtenToken(check, seed, (smallest ?? found).input, loaded)
    : tokenOf(smallest?.choices ?? [found.index]);
  const named = token !== undefined && { token };
  if (smallest) {
    const { failure, printed, events } = smallest;
    return { ...failure, ...printed, ...named, ...(events > 0 && { events }) };
  }
  const earlier = await findEarlier(code, runner, check, found, inputs);
  const text = earlier === undefined ? undefined : check.inputText?.(inputs[earlier]);
  return { reason: REMEMBERS, ...remembered(found.failure, text), ...named };
};

/**
 * Returns the details of a pass. A goal and a figure are included only if all inputs passed without stand-ins (the
 * reference's functions in place of faulty ones).
 */
const proofOf = (
  check: Check,
  { observations, standIns, leftOutFor }: Decision,
  inputs: readonly unknown[],
  { withProgress }: GradeOptions,
): Partial<CheckResult> => {
  if (leftOutFor.length > 0) {
    const reportedBy = [...new Set(leftOutFor.map((cause) => cause.check))];
    const leftOut = { inputs: leftOutFor.length, reportedBy };
    const passed =
      observations.length === 0
        ? 'only in a simpler case'
        : `${observations.length} of ${inputs.length} inputs`;
    return { proved: `${passed}; ${allowanceText({ standIns, leftOut })}`, leftOut };
  }
  const proved = check.proves(inputs.length, observations, inputs);
  if (standIns.length > 0) return { proved: `${proved}; ${allowanceText({ standIns })}` };
  return {
    proved,
    ...(check.goal && { goal: check.goal(observations, inputs) }),
    ...(withProgress &&
      check.figure &&
      !check.figureInputs && { figure: check.figure(observations, inputs) }),
  };
};

/** Shrinks a failure in any child that has loaded the same code, and returns the check's result. */
export type Shrink = (loaded: LoadedCode) => Promise<CheckResult>;

/**
 * Grades one check. An exception from the check itself is a defect of the kit.
 *
 * @param postpone Receives the work of shrinking a failure. The result then has the input that failed first.
 */
export const gradeCheck = async (
  loaded: LoadedCode,
  check: Check,
  terms: GradeOptions,
  postpone?: (shrink: Shrink) => void,
): Promise<CheckResult> => {
  const problem = answersProblemFor(loaded.code.subject, check);
  if (problem) return { ...notPassed(check, problem.reason), where: problem.where };
  if (check.verb !== 'implement' && !('answers' in loaded.code.subject.parts)) {
    return notPassed(check, 'answers.ts is not there', 'unfinished');
  }
  const inputs = inputsOf(check, terms, loaded.code.subject);
  if (inputs.length === 0) throw new Error('it has no inputs');
  const inquiry = { loaded, check, seeds: terms };
  const decision = await decide(inquiry, (standIns) => runCheck(loaded, check, inputs, standIns));
  const { miss, standIns, printed } = decision;
  const replaced = standIns.length > 0 && { standIns };
  if (!miss && decision.unmeasured > 0) {
    const passed = decision.observations.length;
    const { whyUnmeasured = NEEDS_TERMINAL } = decision;
    const others = passed === 0 ? '' : `; it passes here on ${passed} of ${inputs.length} inputs`;
    return {
      ...notPassed(check, `${whyUnmeasured}${others}`, 'environment'),
      tried: inputs.length - decision.unmeasured,
      ...(whyUnmeasured === NEEDS_TERMINAL && { needsTerminal: true }),
      ...replaced,
      ...printed,
    };
  }
  if (!miss) {
    return {
      ...headOf(check),
      verdict: 'pass',
      points: check.points,
      tried: inputs.length,
      ...proofOf(check, decision, inputs, terms),
      ...replaced,
      ...printed,
    };
  }
  const { index, input, reply, judgement } = miss;
  const asks = check.question !== undefined && { asks: true };
  const tried = index + 1;
  const head = { ...headOf(check), points: 0, tried, ...asks, ...replaced, ...printedIn(reply) };
  if (judgement.verdict !== 'fail') return { ...head, ...judgement };
  if (reply.kind !== 'died') {
    const found = { input, index, failure: judgement };
    const kept = reply.kind === 'observed' ? check.kept?.write(reply.observation) : undefined;
    const explainIn = async (child: LoadedCode, mayShrink = true) => ({
      ...head,
      ...(await explain({ ...inquiry, loaded: child }, decision, found, inputs, {
        kept,
        mayShrink,
      })),
    });
    // A verdict shows the printed output of every failure, so a failure with such output is shrunk at once.
    if (!postpone || reply.printed !== undefined) return explainIn(loaded);
    postpone(explainIn);
    return explainIn(loaded, false);
  }
  const { seed } = terms;
  const token = check.written
    ? writtenToken(check, seed, input, loaded)
    : writeToken({ check: check.id, seed, choices: [index], ...originOf(loaded) });
  return { ...head, ...judgement, ...(token !== undefined && { token }) };
};
