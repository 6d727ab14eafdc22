/** Follows each third hint word for word. */
import {
  RATES,
  TRUST_CLASSES,
  type CreateLimiter,
  type Peer,
  type Rule,
  type TrustClass,
} from '#given/lab-04-trust-gate';

// Ask from the top: is the score at least 0.7? If not, at least 0.4? If not, at least 0.1? Otherwise it is Isolated.
export const classOf = (score: number): TrustClass => {
  if (score >= 0.7) return 'Federated';
  if (score >= 0.4) return 'Partner';
  if (score >= 0.1) return 'Known';
  return 'Isolated';
};

// Return true for Public. For Private, look for the peer in allowed. For TrustGated, first make sure that minTrust is
// in TRUST_CLASSES, and then compare the two indexes. At the end, return false.
export const mayEnter = (rule: Rule | undefined, peer: Peer, trust: TrustClass): boolean => {
  if (rule?.access === 'Public') return true;
  if (rule?.access === 'Private') return rule.allowed.includes(peer);
  if (rule?.access === 'TrustGated' && TRUST_CLASSES.includes(rule.minTrust)) {
    return TRUST_CLASSES.indexOf(trust) >= TRUST_CLASSES.indexOf(rule.minTrust);
  }
  return false;
};

export const createLimiter: CreateLimiter = (peersMax) => {
  // Create the Map inside createLimiter: one program can have several limiters, and each has a Map of its own.
  const buckets = new Map<Peer, { tokens: number; at: number; trust: TrustClass }>();

  return (now, peer, trust) => {
    let bucket = buckets.get(peer);
    // One way: if the Map has peersMax peers and a new one comes, evict the stranger that was idle longest; if there
    // is no stranger, the friend that was idle longest. But a new stranger does not evict a friend that has sent
    // something in the last second: drop the message, and evict nobody. (A time in the future comes from a clock that
    // was set back, and does not count.) A new stranger inherits the whole bucket of the evicted peer, with its
    // tokens and its time. A new friend always gets in, with a full bucket. A Map keeps the order in which keys were
    // set, so delete and set a peer at each message, and the first one was idle longest.
    if (!bucket && buckets.size === peersMax) {
      const all = [...buckets];
      const [evicted, old] = all.find(([, each]) => each.trust === 'Isolated') ?? all[0]!;
      if (trust === 'Isolated') {
        if (old.trust !== 'Isolated' && old.at <= now && now - old.at < 1000) return false;
        bucket = old;
      }
      buckets.delete(evicted);
    }
    bucket ??= { tokens: RATES[trust].burst, at: now, trust };
    buckets.delete(peer);
    buckets.set(peer, bucket);

    // Count a duration below 0 as 0. Remember `now` as the new time in any case, also if it is earlier than the old
    // one.
    const passedMs = Math.max(0, now - bucket.at);
    bucket.at = now;
    // Keep one bucket for each peer, whatever its class is, and remember the class of the last message. First refill
    // at the old rate. Then keep at most the burst of the new class. Then remember the new class.
    const { burst, perSecond } = RATES[bucket.trust];
    bucket.tokens = Math.min(burst, bucket.tokens + (passedMs * perSecond) / 1000);
    bucket.tokens = Math.min(bucket.tokens, RATES[trust].burst);
    bucket.trust = trust;
    // For each message: add the tokens that have flowed in since the last one (passed milliseconds x perSecond /
    // 1000), but keep at most burst, and remember now. If 1 or more is left, take 1 away and return true. Otherwise
    // take nothing away and return false. A new peer begins with burst.
    if (bucket.tokens < 1) return false;
    bucket.tokens -= 1;
    return true;
  };
};
