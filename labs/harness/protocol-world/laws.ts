/**
 * Laws (properties of a run) that many labs in the simulator of `explore` can use: well-formed answers,
 * linearizability, and an answer to every request.
 */
import type { ProtocolCall } from '#contracts/protocol.ts';
import { checkLinearizability, type Model } from '#reference/sim/linearizability/check.ts';
import { QUICK_STEPS_MAX, violationIn } from '#reference/sim/protocol/history-check.ts';
import { valueText } from '#reference/sim/protocol/json.ts';
import type { Law } from './cluster.ts';
import { answerText, operationText } from './operations.ts';

/**
 * Every answer has the right form. List it before the laws that read answers.
 *
 * @param expectedOf returns the form that a wrong answer should have, such as `a number`.
 */
export const wellFormed =
  <Input>(expectedOf: (operation: Input, answer: unknown) => string | undefined): Law =>
  ({ history }) => {
    for (const call of history) {
      const expected = call.response && expectedOf(call.input as Input, call.response.output);
      if (expected === undefined) continue;
      return {
        diagnosis: 'malformed-answer',
        headline: `An answer of ${call.node} has the wrong form`,
        saw: answerText(call),
        expected,
        because: 'users cannot read any other answer',
        about: { node: call.node },
      };
    }
    return undefined;
  };

/** Lists every answer that these requests can get. */
type AnswersTo<Input, Output> = (requests: readonly Input[]) => readonly Output[];

/**
 * The first call whose answer a single copy cannot give, and the answers that would be right in its place. If the
 * history is undecided, there is no such call, but the run does not pass.
 */
export const firstWrongAnswer = <State, Input, Output>(
  model: Model<State, Input, Output>,
  history: readonly ProtocolCall[],
  answersTo?: AnswersTo<Input, Output>,
): { culprit: ProtocolCall<Input, Output>; right: readonly Output[] } | undefined => {
  const calls = history as readonly ProtocolCall<Input, Output>[];
  const violation = violationIn(model, calls, () => true);
  if (!violation) return undefined;
  const { witness, culprit: wrong } = violation;
  const right = [...new Set(answersTo?.(witness.map(({ input }) => input)))].filter((output) => {
    const mended = witness.with(witness.indexOf(wrong), {
      ...wrong,
      response: { ...wrong.response!, output },
    });
    const { verdict } = checkLinearizability(model, mended, { stepsMax: QUICK_STEPS_MAX });
    return verdict === 'linearizable';
  });
  return { culprit: calls.find(({ invokedAt }) => invokedAt === wrong.invokedAt)!, right };
};

/** The answers are those of a single copy. With `answersTo`, a finding says which answers would be right. */
export const linearizable =
  <State, Input, Output>(
    model: Model<State, Input, Output>,
    answersTo?: AnswersTo<Input, Output>,
  ): Law =>
  ({ history }) => {
    const wrong = firstWrongAnswer(model, history, answersTo);
    if (!wrong) return undefined;
    return {
      diagnosis: 'not-linearizable',
      headline: 'The history is not linearizable',
      saw: answerText(wrong.culprit),
      expected: `${wrong.right.map(valueText).join(' or ') || 'an answer'}, as a single copy would give`,
      because: 'each operation takes effect at one moment while it runs',
      about: { node: wrong.culprit.node },
    };
  };

/** A liveness law: every request gets an answer, unless its node crashes first. */
export const answered: Law = ({ history }) => {
  const open = history.find(({ response, crashed }) => !response && !crashed);
  if (!open) return undefined;
  return {
    diagnosis: 'no-answer',
    headline: `${open.node} never answers "${operationText(open.input)}"`,
    saw: 'no answer, 10 s after the faults have ended',
    expected: 'an answer',
    because: 'enough nodes run, and all new messages arrive',
    about: { node: open.node },
  };
};
