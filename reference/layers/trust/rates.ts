/**
 * Rate limiting in the trust layer: each peer has a token bucket, whose rate and burst depend on its trust class.
 *
 * A message costs one token. A change of class adds no tokens, and neither does a new connection. A peer whose class
 * changes again and again therefore gets no more than one that always has the better class, and no less than one that
 * always has the worse class.
 *
 * Keys cost nothing and the table of buckets is bounded, so an eviction must not add tokens either (a Sybil attack
 * would use that). When the table is full, a new peer gets a full bucket by evicting an idle peer: one that has sent
 * nothing for long enough to fill an empty bucket of any class. A peer is not idle merely because its bucket is full. A
 * busy peer of a high class has a full bucket within milliseconds, and each time it was evicted and returned, strangers
 * (peers of the lowest class) would trade an empty bucket for a full one.
 *
 * If no peer is idle, a new peer evicts one of the lowest class, and inherits its tokens if their classes are equal. A
 * thousand keys that are used in turn thus get no more tokens than the keys in the table. A busy peer is never evicted
 * for a peer of a lower class.
 */
import { BUDGETS, TRUST_CLASSES, type TrustClass } from '#contracts/trust.ts';
import type { Did } from '#contracts/identifiers.ts';

interface Bucket {
  tokens: number;
  trustClass: TrustClass;
  at: number;
}

/** The tolerance for floating-point errors: a token that lacks only this much counts as whole. */
const EPSILON = 1e-9;

/** A peer that has sent nothing for this long has a full bucket, whatever its class. */
const FULL_AFTER_MS = Math.max(
  ...Object.values(BUDGETS).map(
    (each) => (1_000 * each.messagesBurstMax) / each.messagesPerSecondMax,
  ),
);

const rankOf = (trustClass: TrustClass): number => TRUST_CLASSES.indexOf(trustClass);

/** The tokens after the refill since the last message, at the rate of the class that the peer had until now. */
const tokensAt = (now: number, { tokens, trustClass, at }: Bucket): number => {
  const { messagesPerSecondMax, messagesBurstMax } = BUDGETS[trustClass];
  const elapsedMs = Math.max(0, now - at);
  return Math.min(messagesBurstMax, tokens + (elapsedMs * messagesPerSecondMax) / 1_000);
};

/** The bucket after its refill, cut to the burst of the class that the peer has now. */
const refilled = (now: number, bucket: Bucket, trustClass: TrustClass): Bucket => {
  const tokens = Math.min(tokensAt(now, bucket), BUDGETS[trustClass].messagesBurstMax);
  return { tokens, trustClass, at: now };
};

/** Takes a token for one message of a peer. Returns false if the message must be dropped. */
export type Limiter = (now: number, peer: Did, trustClass: TrustClass) => boolean;

/** Makes a rate limiter with a token bucket for each peer. It keeps at most `peersMax` buckets. */
export const createLimiter = (peersMax: number): Limiter => {
  /** A map for each class, the lowest first. In each map, the least recently used bucket comes first. */
  const byClass = TRUST_CLASSES.map(() => new Map<Did, Bucket>());
  const remove = (peer: Did): Bucket | undefined => {
    const buckets = byClass.find((each) => each.has(peer));
    const bucket = buckets?.get(peer);
    buckets?.delete(peer);
    return bucket;
  };

  /** A bucket for a new peer. Undefined if the table is full of busy peers of higher classes. */
  const bucketFor = (now: number, trustClass: TrustClass): Bucket | undefined => {
    const full = { tokens: BUDGETS[trustClass].messagesBurstMax, trustClass, at: now };
    if (byClass.reduce((sum, { size }) => sum + size, 0) < peersMax) return full;
    const oldest = byClass.flatMap(([first]) => (first ? [first] : []));
    // A time in the future comes from a clock that was set back, so it does not show that the peer is busy.
    const idle = oldest.find(([, { at }]) => Math.abs(now - at) >= FULL_AFTER_MS);
    const [evicted, bucket] = idle ?? oldest[0]!;
    if (!idle && rankOf(bucket.trustClass) > rankOf(trustClass)) return undefined;
    remove(evicted);
    return !idle && bucket.trustClass === trustClass ? bucket : full;
  };

  return (now, peer, trustClass) => {
    const found = remove(peer) ?? bucketFor(now, trustClass);
    if (!found) return false;
    const bucket = refilled(now, found, trustClass);
    byClass[rankOf(trustClass)]!.set(peer, bucket);
    if (bucket.tokens < 1 - EPSILON) return false;
    bucket.tokens -= 1;
    return true;
  };
};
