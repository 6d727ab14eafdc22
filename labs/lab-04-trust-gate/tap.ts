/**
 * The tap of lab 04 (trust gate): the part of the `graft` scenario that runs inside the learner's node. It counts the
 * answers of the learner's rate limiter, and controls the limiter's clock.
 *
 * The command `step MS` advances the clock, stops it there, and starts a new count. `run` lets the clock run again.
 * With a running clock, a slow computer could stretch a flood so much that it stays within the rate limit.
 */
import type { Tap } from '../harness/graft/tap.ts';
import type { CreateLimiter, TrustClass } from './given.ts';

/** The counts of one peer's messages. */
export interface Count {
  readonly trust: TrustClass;
  admitted: number;
  dropped: number;
}

export type Report = { [peer: string]: Count };

export const createTap = (): Tap<Report> => {
  let counts: Report = {};
  /** The latest time that was passed to the limiter. */
  let clockMs = 0;
  let aheadMs = 0;
  let isHeld = false;

  const tapped =
    (create: CreateLimiter): CreateLimiter =>
    (peersMax) => {
      const isHeard = create(peersMax);
      return (now, peer, trust) => {
        if (!isHeld) clockMs = now + aheadMs;
        const isAdmitted = isHeard(clockMs, peer, trust);
        const count = (counts[peer] ??= { trust, admitted: 0, dropped: 0 });
        count[isAdmitted ? 'admitted' : 'dropped'] += 1;
        return isAdmitted;
      };
    };

  return {
    parts: ({ trust, ...others }) => ({
      ...others,
      trust: { ...trust, createLimiter: tapped(trust!['createLimiter'] as CreateLimiter) },
    }),
    answer(command) {
      const [verb, stepMs] = command.split(' ');
      if (verb === 'run') isHeld = false;
      if (verb === 'step') {
        isHeld = true;
        clockMs += Number(stepMs);
        aheadMs += Number(stepMs);
        counts = {};
      }
      return counts;
    },
  };
};
