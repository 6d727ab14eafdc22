/** One check of a result: tried on its inputs, explained by the smallest that fails. */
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

/** Seeds, and what is graded. */
export interface GradeOptions extends Seeds {
  /** Ids of the checks to grade; without them, all. */
  readonly checks?: readonly string[];
  /** Called after each check, in the order in which they end. */
  readonly onCheck?: (result: CheckResult) => void;
  /** A check to grade before all others. The result of the lab is the same with and without it. */
  readonly first?: FirstCheck;
  /** Also measures the lab's figure, and which rules of a failed check hold. JSON and reports have neither. */
  readonly withProgress?: boolean;
  /** After it, no further check is begun, and the grading throws its reason. */
  readonly signal?: AbortSignal;
}

export interface FirstCheck {
  readonly check: string;
  /** Not called if the code cannot be loaded, or if the check is so slow that it has to wait for its turn. */
  readonly onResult: (result: CheckResult) => void;
}

const headOf = ({ id, verb, law, points }: Check) => ({ id, verb, law, pointsMax: points });

/** A check that was not passed, before anything more is known. */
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
 * A failure whose input passes alone. The check saw one input, so its guess at the cause gives way to this evidence.
 *
 * @param earlier the one input that it takes to cause the failure, in words.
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

/** What a token says of the code that failed. */
const originOf = ({ lab, bundle }: LoadedCode): Pick<Token, 'code' | 'isElective'> => ({
  code: bundle.code,
  isElective: lab.isElective === true,
});

/** A token that holds the whole input; undefined if the input has no numbers, or too many. */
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

/** The rest of a failure's result: about the smallest input, with a token that names it. */
const explain = async (
  inquiry: CheckContext,
  { standIns, misses, leftOutFor }: Decision,
  found: FailingInput,
  inputs: readonly unknown[],
  kept: readonly number[] = [],
) => {
  const { loaded, check } = inquiry;
  const { seed } = inquiry.seeds;
  const { code, runner } = withStandIns(loaded, standIns);
  const isLeftOut = async (judged: JudgedInput): Promise<boolean> =>
    leftOutFor.length < misses.length &&
    (await confirmedCause(judged, inquiry, standIns)) !== undefined;
  const tokenOf = (choices: readonly number[]) =>
    writeToken({ check: check.id, seed, choices: [...choices, ...kept], ...originOf(loaded) });
  const isShort = (choices: readonly number[]) =>
    check.written !== undefined || tokenOf(choices) !== undefined;
  const smallest = await findSmallest(code, runner, check, found, isShort, isLeftOut);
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

/** What a pass says. A goal and a figure are given only for the learner's own code, on all inputs. */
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

/** Grades one check. What the check itself throws is a defect. */
export const gradeCheck = async (
  loaded: LoadedCode,
  check: Check,
  terms: GradeOptions,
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
    const others = passed === 0 ? '' : `; it passes here on ${passed} of ${inputs.length} inputs`;
    return {
      ...notPassed(check, `${NEEDS_TERMINAL}${others}`, 'environment'),
      tried: inputs.length - decision.unmeasured,
      needsTerminal: true,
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
    return { ...head, ...(await explain(inquiry, decision, found, inputs, kept)) };
  }
  const { seed } = terms;
  const token = check.written
    ? writtenToken(check, seed, input, loaded)
    : writeToken({ check: check.id, seed, choices: [index], ...originOf(loaded) });
  return { ...head, ...judgement, ...(token !== undefined && { token }) };
};
