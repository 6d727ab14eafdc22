/** Laws that fit many labs. */
import type { ProtocolCall } from '#contracts/protocol.ts';
import { checkLinearizability, type Model } from '#reference/sim/linearizability/check.ts';
import { valueText } from '#reference/sim/protocol/json.ts';
import type { Law } from './cluster.ts';
import { operationText } from './operations.ts';

/** The budget of one check of a history. One that it cannot decide breaks no law. */
const STEPS_MAX = 20_000;

const answerText = ({ node, input, response }: ProtocolCall): string =>
  `${node} answers "${operationText(input)}" with ${valueText(response?.output)}`;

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

/** The answers are those of a single copy. */
export const linearizable =
  <State, Input, Output>(model: Model<State, Input, Output>): Law =>
  ({ history }) => {
    const calls = history.map((call) => ({
      ...(call as ProtocolCall<Input, Output>),
      client: call.node,
    }));
    const result = checkLinearizability(model, calls, { stepsMax: STEPS_MAX });
    if (result.verdict !== 'not linearizable') return undefined;
    const culprit = history.find(({ invokedAt }) => invokedAt === result.culprit.invokedAt)!;
    return {
      diagnosis: 'not-linearizable',
      headline: 'The history is not linearizable',
      saw: answerText(culprit),
      expected: 'what a single copy could answer after the answers before',
      because: 'each operation takes effect at one moment while it runs',
      about: { node: culprit.node },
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
