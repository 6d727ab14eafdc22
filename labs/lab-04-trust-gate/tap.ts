/**
 * The tap of the graft: it counts the answers of the learner's limiter, and controls its clock.
 *
 * The command `step MS` moves the clock on, holds it there, and starts a new count. `run` lets it run again. With a
 * running clock, a slow computer would stretch a flood until it keeps to the rate.
 */
import type { Tap } from '../harness/graft/tap.ts';
import type { CreateLimiter, TrustClass } from './given.ts';

/** The messages of one peer. */
export interface Count {
  readonly trust: TrustClass;
  admitted: number;
  dropped: number;
}

export type Report = { [peer: string]: Count };

export const createTap = (): Tap<Report> => {
  let counts: Report = {};
  /** The latest time that the limiter has got. */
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
