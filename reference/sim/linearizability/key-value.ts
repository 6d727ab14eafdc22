/** The model of one key in a store with get, put and append. */
import type { Model } from './history.ts';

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
