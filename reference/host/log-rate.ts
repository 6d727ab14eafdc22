/**
 * Limits the rate of a node's log, so that a peer cannot fill the disk by causing the same event again and again. Each
 * kind of event gets a fixed number of lines in each window of time. The next line of that kind says how many were left
 * out, so that no count is lost.
 */

/** The most lines of one event in one window of `SPAN_MS`. */
export const LINES_MAX = 100;
export const SPAN_MS = 10_000;
/** The most events that are counted separately. The node's fixed lists of events have fewer. */
const EVENTS_MAX = 256;

interface Window {
  beganAt: number;
  lines: number;
  leftOut: number;
}

export interface LogRate {
  /**
   * Returns undefined if the line must be left out, and otherwise how many lines of this event were left out since the
   * last one.
   */
  admit(now: number, event: string): { readonly leftOut: number } | undefined;
}

export const createLogRate = (): LogRate => {
  const windows = new Map<string, Window>();

  const windowOf = (now: number, event: string): Window => {
    const name = windows.has(event) || windows.size < EVENTS_MAX ? event : '';
    return windows.getOrInsertComputed(name, () => ({ beganAt: now, lines: 0, leftOut: 0 }));
  };

  return {
    admit(now, event) {
      const window = windowOf(now, event);
      if (now - window.beganAt >= SPAN_MS) {
        window.beganAt = now;
        window.lines = 0;
      }
      if (window.lines === LINES_MAX) {
        window.leftOut += 1;
        return undefined;
      }
      window.lines += 1;
      const { leftOut } = window;
      window.leftOut = 0;
      return { leftOut };
    },
  };
};
