/**
 * Makes the node of a steward (a voter on final decisions) take part in ordering, the consensus that gives an approved
 * decision the next certificate number. The node signs the records that the council layer's `ordering` asks for, and
 * keeps the timer for its timeouts.
 */
import type { CouncilLayer, Validity } from '#contracts/council.ts';
import type { Host } from '#contracts/host.ts';
import { accepted, refused } from '#contracts/outcome.ts';
import type { Covering } from './covering.ts';
import { createLoop, type Loop } from './loop.ts';
import type { Signing } from './signing.ts';
import { createTimer, type TimerOptions } from './timer.ts';

/** A long wait is split, because the timers of the host stand still while the computer sleeps. */
const WAIT_MS_MAX = 60_000;

export interface AutomaticOrderingOptions extends TimerOptions {
  readonly council: CouncilLayer;
  readonly host: Pick<Host, 'after' | 'now' | 'store'>;
  readonly isValid: Validity['isValid'];
  readonly covered: Covering['covered'];
  readonly sign: Signing['sign'];
}

export const createAutomaticOrdering = (options: AutomaticOrderingOptions): Loop => {
  const { council, host, isValid, covered, sign } = options;
  const elapsedMs = createTimer('council/timer', options);
  const nextMove = () => council.ordering.nextMove({ isValid, covered, elapsedMs });

  return createLoop(host, council, () => {
    const move = nextMove();
    if (move === undefined) return undefined;
    if ('waitMs' in move) return Math.min(move.waitMs, WAIT_MS_MAX);
    return sign(() => {
      const now = nextMove();
      return now && 'kind' in now ? accepted(now) : refused('nothing_new', 'the move has changed');
    });
  });
};
