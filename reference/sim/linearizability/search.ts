/** The depth-first search of Wing and Gong for a linearization, with Lowe's cache. */
import type { Model, Operation } from './history.ts';

/** An operation with the rank of its response: 0 for the earliest. Operations without one rank last. */
export interface Call<Input, Output> extends Operation<Input, Output> {
  rank: number;
}

/** The ranks in a valid order, or the rank of the first response that no order reaches. */
export type Outcome = { order: number[] } | { stuckAt: number } | 'undecided';

/** A cache entry costs one step for this many characters, so that the budget also bounds memory. */
const CHARACTERS_PER_STEP = 16;
/** The most entries that a `Set` in V8 can hold. It limits the cache, whatever the budget is. */
const ENTRIES_MAX = 2 ** 24;

/** Looks for an order of `calls`, which are sorted by invocation. Takes its steps from `budget`. */
export const search = <State, Input, Output>(
  model: Required<Model<State, Input, Output>>,
  calls: readonly Call<Input, Output>[],
  budget: { steps: number },
): Outcome => {
  // A call is ready to go next unless another call, not in the order yet, ended before it began.
  const choiceAt = (state: State, ready: Call<Input, Output>[], invoked: number) => {
    const sorted = ready.length;
    let deadline = ready[0]?.response?.at ?? Infinity;
    for (let call = calls[invoked]; call && call.invokedAt <= deadline; call = calls[++invoked]) {
      ready.push(call);
      deadline = Math.min(deadline, call.response?.at ?? Infinity);
    }
    if (ready.length > sorted) ready.sort((a, b) => a.rank - b.rank);
    return { state, ready, invoked, tried: 0 };
  };
  const stack = [choiceAt(model.initial, [], 0)];
  const order: number[] = [];
  const seen = new Set<string>();
  let stuckAt = 0;

  for (let choice = stack.at(-1); choice; choice = stack.at(-1)) {
    const { ready, invoked } = choice;
    if (!ready[0]?.response) return { order }; // Every response is explained.
    stuckAt = Math.max(stuckAt, ready[0].rank);

    const call = ready[choice.tried++];
    if (!call) {
      stack.pop(); // A dead end: take the last call back.
      order.pop();
      continue;
    }
    if (--budget.steps < 0) return 'undecided';
    const { state, output } = model.step(choice.state, call.input);
    if (call.response && !model.equals(output, call.response.output)) continue;
    const key = model.key(state);
    budget.steps -= key.length / CHARACTERS_PER_STEP;
    // A call with no response and no effect explains nothing.
    if (!call.response && key === model.key(choice.state)) continue;

    // If the cache has this entry, the same calls in another order have led to this state, and to a dead end.
    const rest = ready.filter((other) => other !== call);
    const next = choiceAt(state, rest, invoked);
    const entry = [next.invoked, next.ready.map(({ rank }) => rank), key].join(' ');
    budget.steps -= (entry.length - key.length) / CHARACTERS_PER_STEP;
    if (seen.size === ENTRIES_MAX) return 'undecided';
    if (seen.has(entry)) continue;
    seen.add(entry);
    stack.push(next);
    order.push(call.rank);
  }
  return { stuckAt };
};
