/**
 * How many tokens a peer has, as far as the properties say. Two numbers, the
 * least and the most, because correct limiters differ a little: in the last digit of a fraction, and after the clock
 * was set.
 */
import { RATES, type TrustClass } from '#given/lab-04-trust-gate';
import { NO_SLACK } from './story.ts';

/** Sums of fractions may end this far from a whole number. */
export const ROUNDING = 1e-6;

export interface Account {
  /** Whether a message at this time must be admitted. undefined: both answers are right. */
  expects(now: number): boolean | undefined;
  /** The message was admitted, or dropped. */
  note(isHeard: boolean): void;
}

/** `isOld`: the peer has sent something before, and nobody knows how much. */
export const createAccount = (
  trust: TrustClass,
  isOld = false,
  { fewer, more } = NO_SLACK,
): Account => {
  const { perSecond, burst } = RATES[trust];
  let least = isOld ? 0 : burst - fewer;
  let most = burst + more;
  let at: number | undefined;
  return {
    expects(now) {
      const passedMs = now - (at ?? now);
      at = now;
      const refill = (Math.max(0, passedMs) * perSecond) / 1000;
      if (refill > 0) {
        const isFull = least + refill > burst - fewer + ROUNDING;
        least = isFull ? burst - fewer : least + refill - ROUNDING;
        most = Math.min(burst + more, most + refill + ROUNDING);
      }
      // Nobody knows how long ago the last message came: to begin with nothing is right, and so is a whole burst.
      if (passedMs < 0) [least, most] = [0, burst + more];
      if (least >= 1) return true;
      return most < 1 ? false : undefined;
    },
    note(isHeard) {
      if (isHeard) {
        least = Math.max(least, 1) - 1;
        most = Math.max(most, 1) - 1;
      } else most = Math.min(most, 1 - ROUNDING);
    },
  };
};
