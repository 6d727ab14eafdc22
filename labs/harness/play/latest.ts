/** Runs the requests to the `play` server one at a time. A newer request replaces one that is still waiting. */

/** The result of a request that was replaced. */
export const REPLACED = Symbol('replaced');

export type RunLatest = <Value>(work: () => Promise<Value>) => Promise<Value | typeof REPLACED>;

export const createLatest = (): RunLatest => {
  let isBusy = false;
  /** Ends the wait of the request that waits. */
  let next: ((isReplaced: boolean) => void) | undefined;

  return async (work) => {
    if (isBusy) {
      next?.(true);
      const isReplaced = await new Promise<boolean>((resolve) => (next = resolve));
      if (isReplaced) return REPLACED;
    }
    isBusy = true;
    try {
      return await work();
    } finally {
      const waiting = next;
      next = undefined;
      isBusy = waiting !== undefined;
      waiting?.(false);
    }
  };
};
