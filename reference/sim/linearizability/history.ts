/**
 * The input types of the linearizability checker. A history is the operations that clients observed, and a model
 * specifies what they should have observed.
 */

/** One call of a client. All times of a history come from one clock, and equal times are concurrent. */
export interface Operation<Input, Output> {
  /** The client's name, for display only. Only the times order the operations, also those of one client. */
  client: string | number;
  input: Input;
  invokedAt: number;
  /** Without a response, the operation may have taken effect at any time after its invocation, or never. */
  response?: { output: Output; at: number };
}

/** The sequential specification: what the system does when operations come one at a time. */
export interface Model<State, Input, Output> {
  initial: State;
  /** Applies one operation. It is deterministic, and leaves its arguments unchanged. */
  step(state: State, input: Input): { state: State; output: Output };
  /**
   * A text that two states share only if `step` treats them alike. The default writes out primitives, arrays, plain
   * objects, `Map` and `Set`, and throws for anything else. It sees contents only: pass your own if `step` compares
   * objects by identity.
   */
  key?(state: State): string;
  /**
   * Whether the model's output `a` matches the recorded output `b`. The default compares the same kinds of data as
   * `key` does, by content, and ignores the order in an object, a `Map` or a `Set`.
   */
  equals?(a: Output, b: Output): boolean;
}

/** Throws a `RangeError` that names the first operation whose times are impossible. */
export const validateHistory = (history: readonly Operation<unknown, unknown>[]): void => {
  for (const [index, { client, invokedAt, response }] of history.entries()) {
    const refuse = (reason: string): never => {
      throw new RangeError(`The operation at index ${index} (client ${client}): ${reason}`);
    };
    if (!Number.isFinite(invokedAt)) refuse(notATime('invokedAt', invokedAt));
    if (response === undefined) continue;
    const at = response?.at; // JSON may have null here.
    if (!Number.isFinite(at)) {
      refuse(`${notATime('response.at', at)} If no response came, leave "response" out.`);
    }
    if (at < invokedAt) {
      refuse(
        `its response at ${at} is before its invocation at ${invokedAt}. Take all times from one clock.`,
      );
    }
  }
};

const notATime = (field: string, value: unknown): string =>
  `${field} must be a finite number, but is ${typeof value === 'number' ? value : `of type ${typeof value}`}.`;
