/** Performs the effects of gossip in order, one at a time. Nothing is lost if a function of the user throws. */
import type { Effect } from '#contracts/effects.ts';

/** A queue of effects. */
export interface EffectQueue {
  add(effects: readonly Effect[]): void;
  /**
   * Performs what is there. An effect that throws is performed again by the next call, and those after it wait. A call
   * from within an effect changes nothing: its effects come last.
   */
  run(): void;
  clear(): void;
}

/** An empty queue. */
export const createEffectQueue = (perform: (effect: Effect) => void): EffectQueue => {
  let queue: Effect[] = [];
  /** How many effects of the queue are done. To remove each one would make a long queue slow. */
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
