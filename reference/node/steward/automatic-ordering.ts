/**
 * Makes the node of a steward (a voter on final decisions) take part in ordering, the consensus that gives an approved
 * decision the next certificate number. The node signs the records that the council layer's `ordering` asks for, and
 * keeps the timer for its timeouts.
 *
 * The start of the timer is stored as a wall-clock time. Timeouts grow, so a timer that restarted with the node would
 * never expire on a laptop that is open for a minute at a time. Only liveness depends on the timer.
 */
import type { CouncilLayer, Validity } from '#contracts/council.ts';
import type { Host, Write } from '#contracts/host.ts';
import type { OrderingInput } from '#contracts/ordering.ts';
import { accepted, refused } from '#contracts/outcome.ts';
import type { Covering } from './covering.ts';
import { createLoop, type Loop } from './loop.ts';
import type { Signing } from './signing.ts';

/**
 * The key of the timer in the store. The value is the start in milliseconds since 1970, a space, and the timer's name.
 */
const TIMER_KEY = 'council/timer';
/** A long wait is split, because the timers of the host stand still while the computer sleeps. */
const WAIT_MS_MAX = 60_000;

export interface AutomaticOrderingOptions {
  readonly council: CouncilLayer;
  readonly host: Pick<Host, 'after' | 'now' | 'store'>;
  readonly isValid: Validity['isValid'];
  readonly covered: Covering['covered'];
  readonly sign: Signing['sign'];
  readonly write: (writes: readonly Write[]) => Promise<void>;
}

export const createAutomaticOrdering = (options: AutomaticOrderingOptions): Loop => {
  const { council, host, isValid, covered, sign, write } = options;
  let timer = host.store.get(TIMER_KEY) ?? '';

  const elapsedMs: OrderingInput['elapsedMs'] = (name) => {
    const now = Math.floor(host.now());
    const since = Number.parseInt(timer, 10);
    // If the clock was set back, the timer begins again.
    if (timer === `${since} ${name}` && since <= now) return now - since;
    timer = `${now} ${name}`;
    write([{ key: TIMER_KEY, value: timer }]).catch(() => undefined);
    return 0;
  };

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
