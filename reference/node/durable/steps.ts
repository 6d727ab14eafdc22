/**
 * Runs the steps of a node in order, so that nothing is sent before it is stored.
 *
 * A step is all that the node does for one input. Its writes are committed first. Its messages are sent when the disk
 * has confirmed the commit. A step without writes waits for the steps before it, because its messages may refer to what
 * they wrote.
 */
import type { DurableStore, Write } from '#contracts/host.ts';

/** Commits the writes of each step in order, and runs a callback after each commit. */
export interface Steps {
  /**
   * Commits the writes and then calls `then`, after all earlier steps. If the store fails, it calls `lost` instead.
   */
  run(writes: readonly Write[], then: () => void, lost: (error: Error) => void): void;
}

/** Calls `failed` once, when the first commit fails. From then on, every step calls its `lost` callback. */
export const createSteps = (
  store: Pick<DurableStore, 'commit'>,
  failed: (error: Error) => void,
): Steps => {
  /** The number of commits in progress. */
  let pending = 0;
  let broken: Error | undefined;

  const committed = (then: () => void, lost: (error: Error) => void) => (error?: Error) => {
    pending -= 1;
    if (error && !broken) {
      broken = error;
      failed(error);
    }
    if (broken) lost(broken);
    else then();
  };

  return {
    run(writes, then, lost) {
      if (broken) {
        lost(broken);
        return;
      }
      if (writes.length === 0 && pending === 0) {
        then();
        return;
      }
      pending += 1;
      store.commit(writes, committed(then, lost));
    },
  };
};
