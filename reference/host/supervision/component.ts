/**
 * Defines a component: a part of a running node that the supervisor opens and closes, such as the store.
 *
 * A component lists the components that it needs by their constants, so a cycle cannot be written. It reads their
 * values when it opens, and not when it is declared, so after a restart it gets the new ones.
 */
import assert from 'node:assert/strict';
import type { Declaration, RestartPolicy } from './supervision.ts';

/** A component calls this when it fails while it runs. Only the first call after an opening counts. */
export type Died = (reason: Error) => void;

export interface ComponentOptions<Value> {
  readonly name: string;
  readonly needs?: readonly Component<unknown>[];
  readonly restart?: RestartPolicy;
  /** Whether the node ends or goes on if the component is given up. The default is `end`. */
  readonly whenLost?: 'end' | 'go_on';
  /**
   * Opens the component, or rejects and leaves nothing open. The signal is aborted when the node is to end. An opening
   * that can be cut short may reject then.
   */
  open(died: Died, signal: AbortSignal): Value | Promise<Value>;
  /** Releases all that the component holds. It is also called after the component has failed. */
  close?(value: Value): unknown;
}

export interface Component<Value> extends Declaration {
  /** The value that `open` returned. Reading it while the component is not up is a bug, and throws. */
  readonly value: Value;
  /** The same value, or undefined while the component is not up. It is for callers that can do without it. */
  readonly current: Value | undefined;
  /**
   * Opens the component. Others see the value only after `take`. This method and the following ones are for the
   * supervisor alone.
   */
  open(died: Died, signal: AbortSignal): Promise<Value>;
  take(value: Value): void;
  /** Closes the value that `take` received. */
  close(): Promise<void>;
  /** Closes a value whose opening finished too late. */
  discard(value: Value): Promise<void>;
}

export const createComponent = <Value>(options: ComponentOptions<Value>): Component<Value> => {
  const { name, needs = [], restart, whenLost = 'end' } = options;
  let held: { readonly value: Value } | undefined;
  return {
    name,
    needs: needs.map((each) => each.name),
    restart,
    whenLost,
    get value() {
      assert(held, `${name} is not up`);
      return held.value;
    },
    get current() {
      return held?.value;
    },
    open: async (died, signal) => options.open(died, signal),
    take(value) {
      held = { value };
    },
    async close() {
      const closing = held;
      held = undefined;
      if (closing) await options.close?.(closing.value);
    },
    async discard(value) {
      await options.close?.(value);
    },
  };
};
