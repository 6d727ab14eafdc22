/**
 * The linearizability checker: decides whether a history is linearizable, and finds the first response that no order of
 * the operations explains.
 */
import { withDefaults } from './defaults.ts';
import { validateHistory, type Model, type Operation } from './history.ts';
import { mergeUnreadValues } from './key-value.ts';
import { search, type Call } from './search.ts';

export type { Model, Operation };

/** The limits of a check. */
export interface LinearizabilityOptions {
  /**
   * The budget of the search, 10 000 000 by default. Trying an operation costs one step, and so do 16 characters of a
   * cache entry. Shortening a witness gets the same budget once more.
   */
  stepsMax?: number | undefined;
}

/** The verdict on a history, with its evidence. */
export type Linearizability<Input, Output> =
  | {
      verdict: 'linearizable';
      /** Every operation with a response, and those without one that take effect in this order. */
      order: Operation<Input, Output>[];
    }
  | {
      verdict: 'not linearizable';
      /**
       * The shortest prefix in time that has no order, sorted by invocation. Operations that are open at its end have
       * no response. If the budget ends while it is shortened, it is a longer prefix that has no order.
       */
      witness: Operation<Input, Output>[];
      /** The operation whose response ends the witness. */
      culprit: Operation<Input, Output>;
    }
  | { verdict: 'undecided' };

/** The default budget. */
export const STEPS_MAX = 10_000_000;

type Timed = Operation<unknown, unknown>;
const endOf = ({ response }: Timed): number => response?.at ?? Infinity;
const byInvocation = (a: Timed, b: Timed): number => a.invokedAt - b.invokedAt;
const withoutResponse = <Each extends Timed>(operation: Each): Each => {
  const copy = { ...operation };
  delete copy.response;
  return copy;
};

/**
 * Looks for one order of the operations in which the model gives every recorded output, and in which an operation
 * that ended before another began comes first. The result refers to your own operations, and changes none of them.
 *
 * Throws a `RangeError` for impossible times or an invalid `stepsMax`, and a `TypeError` if the model needs a `key` or
 * an `equals` of its own.
 */
export const checkLinearizability = <State, Input, Output>(
  model: Model<State, Input, Output>,
  history: readonly Operation<Input, Output>[],
  { stepsMax = STEPS_MAX }: LinearizabilityOptions = {},
): Linearizability<Input, Output> => checkWithin(model, history, stepsMax, stepsMax);

/**
 * Like `checkLinearizability`, with two budgets: `steps` for the verdict, and `stepsMax` for shortening the witness.
 */
export const checkWithin = <State, Input, Output>(
  model: Model<State, Input, Output>,
  history: readonly Operation<Input, Output>[],
  steps: number,
  stepsMax: number,
): Linearizability<Input, Output> => {
  if (!(stepsMax >= 0)) throw new RangeError(`stepsMax must be 0 or more, but is ${stepsMax}.`);
  validateHistory(history);
  const complete = withDefaults(mergeUnreadValues(model, history));
  const ranked = history.toSorted((a, b) => endOf(a) - endOf(b) || byInvocation(a, b));
  const operationOf = (rank: number) => ranked[rank] as Operation<Input, Output>;
  const calls = ranked.map((operation, rank) => ({ ...operation, rank })).toSorted(byInvocation);

  const outcome = search(complete, calls, { steps });
  if (outcome === 'undecided') return { verdict: 'undecided' };
  if ('order' in outcome) return { verdict: 'linearizable', order: outcome.order.map(operationOf) };

  // The prefix that ends where the search was stuck may still have an order, because its open calls may give any
  // output. It has none once all of them have their responses. Bisect between the two, from the likely end.
  const invokedUntil = (rank: number): Call<Input, Output>[] =>
    calls.filter(({ invokedAt }) => invokedAt <= endOf(operationOf(rank)));
  let low = outcome.stuckAt;
  let high = invokedUntil(low).reduce(
    (last, call) => (call.response ? Math.max(last, call.rank) : last),
    low,
  );
  const budget = { steps: stepsMax };
  for (let last = low; low < high; last = Math.floor((low + high) / 2)) {
    const prefix = invokedUntil(last).map((call) =>
      call.rank > last ? withoutResponse(call) : call,
    );
    const found = search(complete, prefix, budget);
    if (found === 'undecided') break;
    if ('order' in found) low = last + 1;
    else high = last;
  }
  const culprit = operationOf(high);
  const witness = invokedUntil(high)
    .map(({ rank }) => operationOf(rank))
    .map((operation) =>
      endOf(operation) > endOf(culprit) ? withoutResponse(operation) : operation,
    );
  return { verdict: 'not linearizable', witness, culprit };
};
