/**
 * The laws (properties) of lab 17 (two-phase commit). Without its aborted payments, a history must be linearizable: a
 * single bank could have given the same answers.
 */
import type { Finding } from '#checkpoint';
import type { ProtocolCall } from '#contracts/protocol.ts';
import type { Law } from '#labs/harness/protocol-world/cluster.ts';
import { answered, firstWrongAnswer, wellFormed } from '#labs/harness/protocol-world/laws.ts';
import { answerText, operationText } from '#labs/harness/protocol-world/operations.ts';
import { BANK, CREDIT_LIMIT, type Decision, type Payment, type Read } from '../given.ts';

type Operation = Payment | Read;
type Result = Decision | number;
type Call<Input = Operation> = ProtocolCall<Input, Result>;

export const hasForm = wellFormed<Operation>(({ kind }, answer) => {
  if (kind === 'read') return typeof answer === 'number' ? undefined : 'a number, at first 0';
  return answer === 'commit' || answer === 'abort' ? undefined : "the text 'commit' or 'abort'";
});

const isPayment = (call: ProtocolCall): call is Call<Payment> =>
  (call.input as Operation).kind === 'pay';
const isAborted = ({ response }: ProtocolCall): boolean => response?.output === 'abort';

/** What a payment adds to the balance of this account. */
export const changeFor = ({ from, to, amount }: Payment, account: string): number =>
  amount * (Number(to === account) - Number(from === account));

/** All possible balances. The credit limits of the four accounts also bound how much one account can have. */
const BALANCES = Array.from({ length: 4 * CREDIT_LIMIT + 1 }, (_, at) => at - CREDIT_LIMIT);

type Cause = Pick<Finding, 'headline' | 'because'>;

/**
 * Returns what went wrong with this payment, if it explains the whole `excess`: the answer of a read minus a correct
 * answer.
 */
const causeIn = (call: Call<Payment>, account: string, excess: number): Cause[] => {
  const change = changeFor(call.input, account);
  const payment = `"${operationText(call.input)}"`;
  if (excess === change && isAborted(call)) {
    const because = `${answerText(call)}, so no read may find it`;
    return [{ headline: 'An aborted payment moves hours', because }];
  }
  if (excess === change && call.response) {
    const because = `${payment} was asked once`;
    return [{ headline: 'A payment moves hours twice', because }];
  }
  if (excess !== -change || isAborted(call)) return [];
  const because = call.response
    ? answerText(call)
    : `an earlier answer has shown the hours of ${payment}`;
  return [{ headline: 'A read misses a committed payment', because }];
};

const NO_ORDER: Cause = {
  headline: 'The history is not linearizable',
  because: 'each payment that commits changes both balances at one moment',
};

/** With this key, checking a history takes half the time, so that a long random run can be shrunk. */
const QUICK_BANK = { ...BANK, key: JSON.stringify };

/** A conflict or a timeout can abort any payment, so aborted payments are not compared with the single bank. */
export const isOneBank: Law = ({ history }) => {
  const counted = history.filter((call) => !isAborted(call));
  const wrong = firstWrongAnswer(QUICK_BANK, counted, () => BALANCES);
  if (!wrong) return undefined;
  const { culprit, right } = wrong;
  const { node, input, response } = culprit;
  // Shrinking keeps the diagnosis, and a shorter run often has a more exact headline.
  const seen = { diagnosis: 'not-linearizable', saw: answerText(culprit), about: { node } };
  if (input.kind === 'pay') {
    return {
      headline: 'A payment commits beyond the credit limit',
      expected: 'abort, as one bank would answer',
      because: `${input.from} may not go below -${CREDIT_LIMIT} hours`,
      ...seen,
    };
  }
  const payments = history.filter(isPayment).filter(({ invokedAt }) => invokedAt < response!.at);
  const causes = payments.flatMap((call) =>
    right.flatMap((balance) =>
      causeIn(call, input.account, Number(response!.output) - Number(balance)),
    ),
  );
  return {
    ...(causes.length === 1 ? causes[0]! : NO_ORDER),
    expected: `${right.join(' or ') || 'a balance'}, as one bank would answer`,
    ...seen,
  };
};

/**
 * Aborting is always safe, so only this law demands a commit. The reads at the end of a `calm` (a time without faults)
 * show which payments the balances cover.
 */
export const commitsIfUndisturbed: Law = ({ history }) => {
  const balances = { ...BANK.initial };
  for (const call of history as readonly Call[]) {
    const { node, input, response, undisturbed } = call;
    // A request that still waits disturbs all later ones, and breaks a law of its own.
    if (!response && !call.crashed) break;
    if (input.kind === 'read') balances[input.account] = Number(response?.output);
    else if (undisturbed && isAborted(call) && BANK.step(balances, input).output === 'commit') {
      return {
        diagnosis: 'covered-but-aborted',
        headline: 'A covered payment aborts, although nothing disturbs it',
        saw: answerText(call),
        expected: 'commit',
        because: `${input.from} has ${balances[input.from]} hours, and may go down to -${CREDIT_LIMIT}`,
        about: { node },
      };
    }
  }
  return undefined;
};

/** Demands answers only if no fault has affected a payment, because then no lock can remain. */
export const answeredUnlessLocked: Law = (run) =>
  run.history.filter(isPayment).every(({ undisturbed }) => undisturbed) ? answered(run) : undefined;
