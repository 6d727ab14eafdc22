/**
 * Models a peer's token bucket for the checks of lab 04 (rate limiting). An account tracks a lower and an upper bound
 * for the tokens, because correct limiters differ a little: in the last digit of a fraction, and after the clock was
 * set.
 */
import { RATES, type TrustClass } from '#given/lab-04-trust-gate';
import { NO_SLACK } from './story.ts';

/** Sums of fractions may end this far from a whole number. */
export const ROUNDING = 1e-6;

export interface Account {
  /** Whether a message at this time must be admitted. undefined: both answers are right. */
  expects(now: number): boolean | undefined;
  /** Records whether the message was admitted or dropped. */
  note(isHeard: boolean): void;
}

/** Creates the account of a peer. `isOld` means that the peer has sent an unknown number of messages before. */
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
      // The clock was set back, so the time since the last message is unknown. An empty bucket is correct, and so is a
      // full one.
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
