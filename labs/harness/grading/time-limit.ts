/**
 * Computes how long the code may run on one input. After a timeout, later checks get less time, because they often
 * reach the same infinite loop. "Later" refers to the order in which checks start, so a verdict depends neither on the
 * number of children (processes or workers that run the code) nor on other work on the computer.
 */

/** The time limit for one reply from a child. */
export interface TimeLimit {
  /** Returns the current limit. The limit becomes shorter when an earlier check times out. */
  readonly limitMs: () => number;
  /** Returns whether a reply took too long. If that depends on earlier checks, it waits until they have finished. */
  readonly isLate: (spentMs: number) => Promise<boolean>;
}

/** The time limit that applies to each reply for one check. */
export interface CheckTimeLimit extends TimeLimit {
  /** Records that the code has timed out. */
  readonly looped: () => void;
  /** Records that the check has finished. */
  readonly end: () => void;
}

/**
 * The share of the time limit that remains after a timeout. A quarter would fail correct code: on a busy computer, a
 * solution can need half a second for its first input.
 */
const SHARE_AFTER_LOOP = 3 / 8;

/** Returns a function that gives the time limit of the next check. */
export const createTimeLimits = (limitMs: number): (() => CheckTimeLimit) => {
  let firstLoop = Number.POSITIVE_INFINITY;
  let begun = 0;
  let ended: Promise<unknown> = Promise.resolve();
  return () => {
    const place = begun++;
    const earlier = ended;
    const { promise: own, resolve: end } = Promise.withResolvers<void>();
    ended = Promise.all([earlier, own]);
    const shortMs = limitMs * SHARE_AFTER_LOOP;
    const limitNowMs = () => (firstLoop <= place ? shortMs : limitMs);
    return {
      limitMs: limitNowMs,
      async isLate(spentMs) {
        if (spentMs <= shortMs) return false;
        await earlier;
        return spentMs > limitNowMs();
      },
      looped() {
        firstLoop = Math.min(firstLoop, place);
      },
      end,
    };
  };
};

/**
 * Returns the time limit for a check that is graded early: the shortest limit that it could get in the normal order. If
 * the check stays within this limit, its result is the same as in the normal order.
 */
export const beforeTurn = (limitMs: number, looped: () => void): CheckTimeLimit => {
  const shortMs = limitMs * SHARE_AFTER_LOOP;
  return {
    limitMs: () => shortMs,
    isLate: (spentMs) => Promise.resolve(spentMs > shortMs),
    looped,
    end() {},
  };
};

/** Returns a fixed time limit, which no timeout shortens. */
export const always = (limitMs: number): TimeLimit => ({
  limitMs: () => limitMs,
  isLate: () => Promise.resolve(false),
});
