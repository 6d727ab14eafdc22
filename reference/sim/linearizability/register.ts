/** The linearizability checker's model of one register with read, write and compare-and-set. */
import type { Model } from './history.ts';

/** A call of a register with any kind of value. */
export type RegisterCall<Value> =
  | { kind: 'read' }
  | { kind: 'write'; value: Value }
  | { kind: 'cas'; expected: Value; value: Value };

/** A call of the register. `null` is the value before the first write. */
export type RegisterInput = RegisterCall<number | null>;

/** A read gives the value. A write gives `ok`, and so does a compare-and-set unless its comparison fails. */
export type RegisterOutput = number | null | 'ok' | 'fail';

/** A register of primitive values. */
export const registerFrom = <Value>(
  initial: Value,
): Model<Value, RegisterCall<Value>, Value | 'ok' | 'fail'> => ({
  initial,
  step: (state, input) => {
    if (input.kind === 'read') return { state, output: state };
    if (input.kind === 'cas' && input.expected !== state) return { state, output: 'fail' };
    return { state: input.value, output: 'ok' };
  },
});

/** A register that begins as `null`. For another start, write `{ ...register, initial: 0 }`. */
export const register: Model<number | null, RegisterInput, RegisterOutput> = registerFrom<
  number | null
>(null);
