/**
 * A timer that goes on while the node is stopped, because its start is stored as a wall-clock time.
 *
 * A timer that restarted with the node might never expire on a laptop that is open for a moment at a time. Only
 * liveness depends on it, so a wrong clock does no harm.
 */
import type { Host, Write } from '#contracts/host.ts';

export interface TimerOptions {
  readonly host: Pick<Host, 'now' | 'store'>;
  readonly write: (writes: readonly Write[]) => Promise<void>;
}

/**
 * Makes a function that returns the milliseconds since its first call with a name. A call with another name begins the
 * timer again. Under `key`, the store has the start in milliseconds since 1970, a space, and the name.
 */
export const createTimer = (
  key: string,
  { host, write }: TimerOptions,
): ((name: string) => number) => {
  let timer = host.store.get(key) ?? '';
  return (name) => {
    const now = Math.floor(host.now());
    const since = Number.parseInt(timer, 10);
    // If the clock was set back, the timer begins again.
    if (timer === `${since} ${name}` && since <= now) return now - since;
    timer = `${now} ${name}`;
    write([{ key, value: timer }]).catch(() => undefined);
    return 0;
  };
};
