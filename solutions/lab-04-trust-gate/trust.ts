/** The plain solution: a new stranger inherits the bucket of the stranger that it evicts. */
import {
  RATES,
  TRUST_CLASSES,
  type CreateLimiter,
  type Peer,
  type Rule,
  type TrustClass,
} from '#given/lab-04-trust-gate';

export const classOf = (score: number): TrustClass => {
  if (score >= 0.7) return 'Federated';
  if (score >= 0.4) return 'Partner';
  return score >= 0.1 ? 'Known' : 'Isolated';
};

export const mayEnter = (rule: Rule | undefined, peer: Peer, trust: TrustClass): boolean => {
  if (rule?.access === 'Public') return true;
  if (rule?.access === 'Private') return rule.allowed.includes(peer);
  if (rule?.access !== 'TrustGated' || !TRUST_CLASSES.includes(rule.minTrust)) return false;
  return TRUST_CLASSES.indexOf(trust) >= TRUST_CLASSES.indexOf(rule.minTrust);
};

/** The tokens of a peer, as they were at its last message. */
interface Bucket {
  tokens: number;
  at: number;
  trust: TrustClass;
}

/** After this time, each peer has a full bucket again. */
const PAUSE_MS = 1000;

export const createLimiter: CreateLimiter = (peersMax) => {
  /** The peer that sent nothing for the longest time comes first. */
  const buckets = new Map<Peer, Bucket>();

  /** A stranger is evicted before a friend is. */
  const nextToLeave = (): Peer => {
    for (const [peer, { trust }] of buckets) if (trust === 'Isolated') return peer;
    return buckets.keys().next().value!;
  };

  /** Gives a new peer its bucket. A stranger gets none if only busy friends are remembered. */
  const begin = (now: number, trust: TrustClass): Bucket | undefined => {
    const full = { tokens: RATES[trust].burst, at: now, trust };
    if (buckets.size < peersMax) return full;
    const leaving = nextToLeave();
    const left = buckets.get(leaving)!;
    // The clock may have been set back since then.
    const isBusy = Math.abs(now - left.at) < PAUSE_MS;
    if (trust === 'Isolated' && left.trust !== 'Isolated' && isBusy) return undefined;
    buckets.delete(leaving);
    // With a full bucket for each of them, a thousand keys in turn would have no limit.
    return trust === 'Isolated' ? left : full;
  };

  return (now, peer, trust) => {
    const bucket = buckets.get(peer) ?? begin(now, trust);
    if (!bucket) return false;
    const { perSecond, burst } = RATES[bucket.trust];
    const passedMs = Math.max(0, now - bucket.at);
    const tokens = Math.min(burst, bucket.tokens + (passedMs * perSecond) / 1000);
    bucket.tokens = Math.min(tokens, RATES[trust].burst);
    bucket.at = now;
    bucket.trust = trust;
    // The last one in the map is the one that sent something last.
    buckets.delete(peer);
    buckets.set(peer, bucket);
    if (bucket.tokens < 1) return false;
    bucket.tokens -= 1;
    return true;
  };
};
