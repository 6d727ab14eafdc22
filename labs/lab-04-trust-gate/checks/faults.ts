/**
 * The rate limiters for question 04.9: two with one fault each, which the learner must expose, and a correct one that
 * remembers every peer.
 */
import { RATES, type CreateLimiter, type Peer, type TrustClass } from '#given/lab-04-trust-gate';

export const FAULTS = {
  'new-class-new-burst': 'lets a peer send a whole burst again when its class changes',
  'forgets-the-silent': 'remembers two peers, evicts by LRU, and gives every new key a full bucket',
} as const;
export type Fault = keyof typeof FAULTS;

const PLACES = 2;

interface Bucket {
  readonly tokens: number;
  readonly at: number;
  readonly trust: TrustClass;
}

/** Makes the limiter with this fault, or the correct one if no fault is given. */
export const limiterWith =
  (fault?: Fault): CreateLimiter =>
  () => {
    const buckets = new Map<Peer, Bucket>();
    return (now, peer, trust) => {
      const known = buckets.get(peer) ?? { tokens: RATES[trust].burst, at: now, trust };
      const isNew = fault === 'new-class-new-burst' && known.trust !== trust;
      const before = RATES[known.trust];
      const refilled = known.tokens + ((now - known.at) * before.perSecond) / 1000;
      const tokens = isNew
        ? RATES[trust].burst
        : Math.min(refilled, before.burst, RATES[trust].burst);
      const isHeard = tokens >= 1;
      buckets.delete(peer);
      buckets.set(peer, { tokens: isHeard ? tokens - 1 : tokens, at: now, trust });
      if (fault === 'forgets-the-silent' && buckets.size > PLACES) {
        buckets.delete(buckets.keys().next().value!);
      }
      return isHeard;
    };
  };
