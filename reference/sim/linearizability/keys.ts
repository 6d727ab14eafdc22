/**
 * Checks the history of a key-value store for linearizability, key by key. Linearizability is local: a history is
 * linearizable exactly if that of each key is.
 *
 * One key can cost far more than the next, and one bad key is enough for the verdict. So the keys take turns with a
 * growing budget. Each turn begins its search again, which keeps only one cache in memory.
 */
import {
  checkWithin,
  STEPS_MAX,
  type Linearizability,
  type LinearizabilityOptions,
} from './check.ts';
import type { Model, Operation } from './history.ts';

/** The verdict on a store: with the first bad key that was found, or with the keys whose budget was too small. */
export type KeysLinearizability<Key, Input, Output> =
  | { verdict: 'linearizable' }
  | (Extract<Linearizability<Input, Output>, { verdict: 'not linearizable' }> & { key: Key })
  | { verdict: 'undecided'; keys: Key[] };

/** The first budget of a key. It is enough where few operations are concurrent. */
const STEPS_PER_OPERATION = 64;
const GROWTH = 4;

/** The work of `checkKeys`, with a pause after each turn. */
export function* takeTurns<Key, State, Input, Output>(
  model: Model<State, Input, Output>,
  histories: ReadonlyMap<Key, readonly Operation<Input, Output>[]>,
  stepsMax: number,
): Generator<void, KeysLinearizability<Key, Input, Output>> {
  const waiting = new Map(histories);
  const undecided: Key[] = [];
  for (let share = STEPS_PER_OPERATION; waiting.size > 0; share *= GROWTH) {
    for (const [key, history] of waiting) {
      const steps = waiting.size === 1 ? stepsMax : Math.min(share * history.length, stepsMax);
      const result = checkWithin(model, history, steps, stepsMax);
      if (result.verdict === 'not linearizable') return { ...result, key };
      if (result.verdict === 'undecided' && steps === stepsMax) undecided.push(key);
      if (result.verdict === 'linearizable' || steps === stepsMax) waiting.delete(key);
      yield;
    }
  }
  return undecided.length > 0
    ? { verdict: 'undecided', keys: undecided }
    : { verdict: 'linearizable' };
}

/**
 * Checks the history of each key with the model of one key, and ends at the first bad one. `stepsMax` is the largest
 * budget of a key. Throws what `checkLinearizability` throws.
 */
export const checkKeys = <Key, State, Input, Output>(
  model: Model<State, Input, Output>,
  histories: ReadonlyMap<Key, readonly Operation<Input, Output>[]>,
  { stepsMax = STEPS_MAX }: LinearizabilityOptions = {},
): KeysLinearizability<Key, Input, Output> => {
  const turns = takeTurns(model, histories, stepsMax);
  for (;;) {
    const turn = turns.next();
    if (turn.done) return turn.value;
  }
};
