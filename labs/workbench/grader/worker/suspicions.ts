/**
 * Decides when the workbench page suspects an endless loop in the learner's code. A suspicion changes no verdict, so it
 * can come long before the time limit, which must be generous on a slow machine.
 */
import type { Suspicion } from '../protocol.ts';

const SUSPECT_AFTER_MS = 2_000;

/**
 * Watches one input, and returns the function to call when the wait for its reply is over. A reply clears the
 * suspicion. A timeout confirms it, so it stays.
 */
export type WatchInput = (describe: () => Suspicion) => (hasTimedOut: boolean) => void;

/** @param report Receives the oldest suspicion after each change, or undefined if none is left. */
export const watchForLoops = (report: (suspicion: Suspicion | undefined) => void): WatchInput => {
  const suspicions = new Map<unknown, Suspicion>();
  const reportOldest = (): void => report(suspicions.values().next().value);
  return (describe) => {
    const suspect = (): void => {
      suspicions.set(timer, describe());
      reportOldest();
    };
    const timer = setTimeout(suspect, SUSPECT_AFTER_MS);
    return (hasTimedOut) => {
      clearTimeout(timer);
      if (hasTimedOut) suspect();
      else if (suspicions.delete(timer)) reportOldest();
    };
  };
};
