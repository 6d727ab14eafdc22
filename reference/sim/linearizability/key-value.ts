/**
 * The linearizability checker's model of one key in a store with get, put and append, and an optimisation that reduces
 * the number of states to search.
 */
import type { Model, Operation } from './history.ts';

/** A call for one key. A get gives the value, and the others give `ok`. */
export type KeyValueInput = { kind: 'get' } | { kind: 'put' | 'append'; value: string };

/** One key of a store, whose value begins as the empty string. `checkKeys` checks the whole store with it. */
export const keyValue: Model<string, KeyValueInput, string> = {
  initial: '',
  step: (state, input) => {
    if (input.kind === 'get') return { state, output: state };
    return { state: input.kind === 'put' ? input.value : state + input.value, output: 'ok' };
  },
  key: (state) => state,
  equals: (a, b) => a === b,
};

/** The functions are copied, because a program may assign others to `keyValue`. */
const ORIGINAL = { ...keyValue };

/** Returns a test of whether a text is a prefix of one of these values. */
const prefixTestFor = (values: readonly string[]): ((text: string) => boolean) => {
  const sorted = values.toSorted();
  return (text) => {
    // If any value begins with the text, then so does the first value that does not sort before the text.
    let [low, high] = [0, sorted.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (sorted[middle]! < text) low = middle + 1;
      else high = middle;
    }
    return sorted[low]?.startsWith(text) === true;
  };
};

/**
 * Returns a model that gives the same verdict on this history and its prefixes, with fewer states. A model that lacks
 * one of the functions of `keyValue` is returned unchanged.
 *
 * n concurrent appends give another value in each of their n! orders. But if no recorded get begins with a value, every
 * get fails until the next put, whatever is appended. One such value can therefore stand for all, which leaves the 2^n
 * subsets of the appends to search.
 */
export const mergeUnreadValues = <State, Input, Output>(
  model: Model<State, Input, Output>,
  history: readonly Operation<Input, Output>[],
): Model<State, Input, Output> => {
  const names = ['step', 'key', 'equals'] as const;
  if (names.some((name) => !Object.is(model[name], ORIGINAL[name]))) return model;
  const isPrefixOfRead = prefixTestFor(
    history.flatMap(({ input, response }) =>
      (input as KeyValueInput).kind === 'get' && typeof response?.output === 'string'
        ? [response.output]
        : [],
    ),
  );
  let unread = '';
  for (let number = 0; isPrefixOfRead(unread); number++) unread = String(number);
  const merging: typeof keyValue = {
    ...ORIGINAL,
    initial: model.initial as string,
    step: (before, input) => {
      const { state, output } = ORIGINAL.step(before, input);
      // A value of another type stays, so that the search can refuse it.
      const isUnread = state !== before && typeof state === 'string' && !isPrefixOfRead(state);
      return { state: isUnread ? unread : state, output };
    },
  };
  return merging as Model<unknown, unknown, unknown> as typeof model;
};
