/**
 * Performs the effects of a replica's gossip in order, one at a time. No effect is lost if a callback of the user
 * throws.
 */
import type { Effect } from '#contracts/effects.ts';

/** A queue of effects. */
export interface EffectQueue {
  add(effects: readonly Effect[]): void;
  /**
   * Performs the queued effects. An effect that throws is performed again by the next call, and those after it wait. A
   * call from within an effect does nothing: newly added effects are performed last.
   */
  run(): void;
  clear(): void;
}

/** Makes an empty queue. */
export const createEffectQueue = (perform: (effect: Effect) => void): EffectQueue => {
  let queue: Effect[] = [];
  /** How many effects of the queue are done. Removing each one would make a long queue slow. */
  let done = 0;
  let isBusy = false;
  const clear = (): void => {
    queue = [];
    done = 0;
  };
  return {
    add(effects) {
      for (const effect of effects) queue.push(effect);
    },
    run() {
      if (isBusy) return;
      isBusy = true;
      try {
        for (; done < queue.length; done++) perform(queue[done]!);
        clear();
      } finally {
        isBusy = false;
      }
    },
    clear,
  };
};
