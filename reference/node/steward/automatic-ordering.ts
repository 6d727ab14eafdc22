/**
 * Automatic ordering: a steward's node signs the records that the layer's `ordering` asks for, and keeps its timer.
 *
 * The timer is a time of day in the store. Time-outs grow, and one that began anew at each start would never end on a
 * laptop that is open for a minute at a time. Only liveness depends on it.
 */
import type { CouncilLayer, Validity } from '#contracts/council.ts';
import type { Host, Write } from '#contracts/host.ts';
import type { OrderingInput } from '#contracts/ordering.ts';
import { accepted, refused } from '#contracts/outcome.ts';
import type { Covering } from './covering.ts';
import { createLoop, type Loop } from './loop.ts';
import type { Signing } from './signing.ts';

/** Its value is the start of the timer in milliseconds since 1970, a space, and its name. */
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
