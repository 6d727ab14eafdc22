/**
 * Checks linearizability for the laws of `explore` and of the labs. Such a check is expensive, and may be undecided, so
 * it needs more from the judge than a law's argument and result can carry. A user's law may also wrap it. The two
 * therefore share a `HistoryCheck` while the law runs.
 */
import {
  checkLinearizability,
  type Linearizability,
  type Model,
} from '../linearizability/check.ts';
import type { ProtocolCall } from '#contracts/protocol.ts';

/** The budget with which a search checks each of its thousands of histories first. */
export const QUICK_STEPS_MAX = 20_000;

export interface HistoryCheck {
  /** The checker's budget, or undefined for its default. With 0, the check is put off until the end of the run. */
  readonly stepsMax: number | undefined;
  /** How many answers were checked. Undefined if the law has checked no history. */
  answers?: number;
  isUndecided?: boolean;
}

/** The first answer that no order explains, and the history up to it. */
type Violation<Input, Output> = Extract<
  Linearizability<Input, Output>,
  { verdict: 'not linearizable' }
>;

let current: HistoryCheck | undefined;

/** Calls a law. The histories that it checks have the budget of `check`, and their results are added to it. */
export const withHistoryCheck = <Value>(check: HistoryCheck, law: () => Value): Value => {
  current = check;
  try {
    return law();
  } finally {
    current = undefined;
  }
};

/**
 * The violation of linearizability among the calls that `counts` selects, if one is found. An undecided history is
 * reported to the judge. If the law was not called by a judge, it throws a `RangeError` instead.
 */
export const violationIn = <State, Input, Output>(
  model: Model<State, Input, Output>,
  history: readonly ProtocolCall<Input, Output>[],
  counts: (call: ProtocolCall<Input, Output>) => boolean,
): Violation<Input, Output> | undefined => {
  const check = current;
  if (check?.stepsMax === 0) return undefined;
  const calls = history.filter(counts).map((call) => ({ ...call, client: call.node }));
  // Even the right order costs more than a step for each call, because states and lists of open calls grow.
  const stepsMax = check?.stepsMax && check.stepsMax + calls.length ** 2 / 2;
  const result = checkLinearizability(model, calls, { stepsMax });
  if (check) {
    check.answers = (check.answers ?? 0) + calls.filter(({ response }) => response).length;
    check.isUndecided ||= result.verdict === 'undecided';
  } else if (result.verdict === 'undecided')
    throw new RangeError('The history is undecided: it has too many open requests at once.');
  return result.verdict === 'not linearizable' ? result : undefined;
};
