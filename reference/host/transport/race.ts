/**
 * Dials all IP addresses of a host name, as RFC 8305 ("Happy Eyeballs") describes. Both transports use it.
 *
 * IPv6 and IPv4 take turns, in the order in which the system lists them. The next attempt begins 250 ms after the last
 * one, or at once when that has failed. The first peer that answers wins, and the other attempts are given up. Only the
 * winner is asked for a link, so a peer with two addresses gets one link.
 */
import { messageOf } from '#contracts/faults.ts';
import type { DialResult } from '#contracts/transport.ts';
import { whenAborted } from './dials.ts';
import type { DialUnderWay, Refusal } from './dials.ts';
import { addressesOf } from './names.ts';

/** The "Connection Attempt Delay" that section 5 of the RFC recommends. */
const NEXT_ATTEMPT_MS = 250;

/** The expected peer has answered at one address. */
export interface Reached {
  readonly status: 'reached';
  /** Asks for the link. */
  greet(): Promise<DialResult>;
}

/**
 * Connects to one IP address. It must close its connection when the signal is aborted, even after it has reached the
 * peer.
 */
export type Reach = (ip: string, givenUp: AbortSignal) => Promise<Reached | Refusal>;

/** Picks the most informative refusal: first a wrong peer, then a peer that refused, then no answer. */
const mostSpecific = (refusals: readonly Refusal[]): Refusal => {
  for (const status of ['wrong_identity', 'refused', 'unreachable'] as const) {
    const reasons = refusals.filter((each) => each.status === status).map(({ reason }) => reason);
    if (reasons.length > 0) return { status, reason: [...new Set(reasons)].join('; ') };
  }
  return { status: 'unreachable', reason: 'the name has no address' };
};

/** Dials these addresses until one of them is reached, all have failed, or the dial is given up. */
export const race = (
  addresses: readonly string[],
  dial: DialUnderWay,
  reach: Reach,
): Promise<DialResult> =>
  new Promise((resolve) => {
    const waiting = [...addresses];
    const underWay = new Set<AbortController>();
    const refusals: Refusal[] = [];
    let timer: NodeJS.Timeout | undefined;
    let isSettled = false;

    const settle = (winner?: Reached, its?: AbortController): void => {
      if (isSettled) return;
      isSettled = true;
      clearTimeout(timer);
      for (const attempt of underWay) if (attempt !== its) attempt.abort();
      // The refusals from other addresses must not become the result of a timeout.
      if (winner) dial.foresee(undefined);
      resolve(winner?.greet() ?? mostSpecific(refusals));
    };

    const attempt = async (ip: string): Promise<void> => {
      const abandoned = new AbortController();
      underWay.add(abandoned);
      const outcome = await reach(ip, AbortSignal.any([dial.givenUp, abandoned.signal])).catch(
        (error: unknown): Refusal => ({ status: 'unreachable', reason: messageOf(error) }),
      );
      if (isSettled) return;
      if (outcome.status === 'reached') return settle(outcome, abandoned);
      underWay.delete(abandoned);
      refusals.push(outcome);
      const refusal = mostSpecific(refusals);
      if (refusal.status !== 'unreachable') dial.foresee(refusal);
      attemptNext();
    };

    const attemptNext = (): void => {
      clearTimeout(timer);
      const ip = waiting.shift();
      if (ip !== undefined) {
        timer = setTimeout(attemptNext, NEXT_ATTEMPT_MS);
        void attempt(ip);
      } else if (underWay.size === 0) settle();
    };

    whenAborted(dial.givenUp, () => settle());
    if (!isSettled) attemptNext();
  });

/** Dials a host, given as a name or an IP address, at all its addresses. */
export const dialHost = async (
  host: string,
  dial: DialUnderWay,
  reach: Reach,
): Promise<DialResult> => {
  const late = `the name ${host} was not looked up in time: check the network, or use an IP address`;
  dial.foresee({ status: 'unreachable', reason: late });
  const addresses = await addressesOf(host);
  dial.foresee(undefined);
  return race(addresses, dial, reach);
};
