/**
 * The event queue of a swarm that runs in virtual time, in whole milliseconds. Actions of the same millisecond run in
 * the order in which they were added.
 */

export interface EventQueue {
  /** Adds an action. Its time must be after the time that was reached. */
  at(timeMs: number, act: () => void): void;
  /** Runs all actions up to and including this time. */
  runUntil(endMs: number): void;
}

/** An empty queue that has reached `startMs`. */
export const createEventQueue = (startMs: number): EventQueue => {
  const due = new Map<number, (() => void)[]>();
  let reachedMs = startMs;
  return {
    at(timeMs, act) {
      const acts = due.get(timeMs);
      if (acts === undefined) due.set(timeMs, [act]);
      else acts.push(act);
    },
    runUntil(endMs) {
      while (reachedMs < endMs) {
        reachedMs++;
        for (const act of due.get(reachedMs) ?? []) act();
        due.delete(reachedMs);
      }
    },
  };
};
