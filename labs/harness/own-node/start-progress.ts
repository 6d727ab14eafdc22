/**
 * Reports on a slow start of a learner's own node. It shows how many entries the node has replayed, and names a
 * function that takes most of the time.
 */
import type { Culprit } from './guards/reporter.ts';

const FIRST_LINE_MS = 2_000;
const LINE_INTERVAL_MS = 4_000;
/** The reference repeats the work of each layer, so code that is as fast as the reference stays below a half. */
const SLOW_SHARE = 0.6;

export interface StartProgressOptions {
  readonly nowMs: () => number;
  readonly onProgress: (entries: number) => void;
  /** Is called at most once. `share` is the function's part of the time since the last progress report, from 0 to 1. */
  readonly onSlow: (culprit: Culprit, share: number) => void;
}

export interface StartProgress {
  /**
   * Adds the time since the last call of `charge` to this function, or to none of the learner's if `culprit` is
   * undefined. The caller must pass the same array for a function each time.
   */
  charge(culprit: Culprit | undefined): void;
  /** Counts one replayed entry. It also reports the progress, because timers cannot run during the replay. */
  onEntry(): void;
  /** Stops all measuring and reporting, when the node has started. */
  end(): void;
}

export const createStartProgress = ({
  nowMs,
  onProgress,
  onSlow,
}: StartProgressOptions): StartProgress => {
  const spentMs = new Map<Culprit, number>();
  let entries = 0;
  let chargedAtMs = 0;
  let period = { fromMs: 0, lengthMs: 0 };
  let isNamed = false;
  let isOver = false;

  const beginPeriod = (lengthMs: number): void => {
    spentMs.clear();
    chargedAtMs = nowMs();
    period = { fromMs: chargedAtMs, lengthMs };
  };

  return {
    charge(culprit) {
      if (isOver) return;
      const ms = nowMs() - chargedAtMs;
      chargedAtMs += ms;
      if (culprit) spentMs.set(culprit, ms + (spentMs.get(culprit) ?? 0));
    },
    onEntry() {
      if (isOver) return;
      entries += 1;
      if (entries === 1) beginPeriod(FIRST_LINE_MS);
      const elapsedMs = nowMs() - period.fromMs;
      if (elapsedMs < period.lengthMs) return;
      onProgress(entries);
      const slow = [...spentMs].find(([, ms]) => ms > elapsedMs * SLOW_SHARE);
      if (slow && !isNamed) {
        isNamed = true;
        onSlow(slow[0], slow[1] / elapsedMs);
      }
      beginPeriod(LINE_INTERVAL_MS);
    },
    end() {
      isOver = true;
    },
  };
};
