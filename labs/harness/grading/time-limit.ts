/**
 * How long the code may work on one input. After an endless loop, later checks get less time, because they often meet
 * the same loop. "Later" means the order in which checks are begun. So neither the number of children nor other work on
 * the computer decides about a verdict.
 */

/** The time limit of one answer. */
export interface TimeLimit {
  /** The limit as far as it is known: it shrinks when an earlier check turns out to loop. */
  readonly limitMs: () => number;
  /** Whether an answer came too late. If earlier checks decide about that, it waits until they are over. */
  readonly isLate: (spentMs: number) => Promise<boolean>;
}

/** The time limit that all answers of one check have. */
export interface CheckTimeLimit extends TimeLimit {
  /** The code has run out of time. */
  readonly looped: () => void;
  /** The check is over. */
  readonly end: () => void;
}

/** A quarter would end correct code: on a busy computer, a solution can need half a second for its first input. */
const SHARE_AFTER_LOOP = 3 / 8;

/** Returns a function that gives the time limit of the next check. */
export const createTimeLimits = (limitMs: number): (() => CheckTimeLimit) => {
  let firstLoop = Number.POSITIVE_INFINITY;
  let begun = 0;
  let ended: Promise<unknown> = Promise.resolve();
  return () => {
    const place = begun++;
    const earlier = ended;
    let end = () => {};
    const own = new Promise<void>((resolve) => {
      end = resolve;
    });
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
 * For a check that is graded before its turn: it gets the shortest limit that its turn could give it. If it keeps that
 * limit, its result is the same as in its turn.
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

/** The same limit, whatever happens. */
export const always = (limitMs: number): TimeLimit => ({
  limitMs: () => limitMs,
  isLate: () => Promise.resolve(false),
});
