/**
 * Rates: how many messages of a peer are heard, by the class it is served as.
 *
 * Each peer has a token bucket. A message takes a token, tokens come back at the rate of the class, and a
 * bucket holds no more than the burst of the class. A new class changes the rate and the burst, and adds no tokens.
 * So a peer whose class changes again and again is heard no more than one that always has the better class, and no
 * less than one that always has the worse class. A new link adds no tokens either.
 *
 * Keys are free, and memory is bounded, so being forgotten must not bring new tokens either. A full bucket
 * needs no memory, because a new one is the same. If no bucket is full, a new peer displaces another peer of its
 * class and goes on with the tokens of that one. So a thousand keys in turn are heard no more often than the
 * remembered ones. Strangers never displace a friend that is busy, and a friend may displace a stranger.
 */
import { BUDGETS, TRUST_CLASSES, type TrustClass } from '#contracts/trust.ts';
import type { Did } from '#contracts/identifiers.ts';

interface Bucket {
  tokens: number;
  served: TrustClass;
  at: number;
}

/** Milliseconds leave rounding errors behind: a token that is this near is there. */
const ROUNDING = 1e-9;

/** A peer that was silent for so long has a full bucket, whatever its class. */
const FULL_AFTER_MS = Math.max(
  ...Object.values(BUDGETS).map(
    (each) => (1_000 * each.messagesBurstMax) / each.messagesPerSecondMax,
  ),
);

const rankOf = (served: TrustClass): number => TRUST_CLASSES.indexOf(served);

/** With what came back since the last time, at the rate of the class that the peer had until now. */
const tokensAt = (now: number, { tokens, served, at }: Bucket): number => {
  const { messagesPerSecondMax, messagesBurstMax } = BUDGETS[served];
  const elapsedMs = Math.max(0, now - at);
  return Math.min(messagesBurstMax, tokens + (elapsedMs * messagesPerSecondMax) / 1_000);
};

/** The same bucket at this time, for this class. */
const settled = (now: number, bucket: Bucket, served: TrustClass): Bucket => {
  const tokens = Math.min(tokensAt(now, bucket), BUDGETS[served].messagesBurstMax);
  return { tokens, served, at: now };
};

/** Whether this message is heard, now and from a peer that is served as this class. */
export type Limiter = (now: number, peer: Did, served: TrustClass) => boolean;

/** A limit for each peer. It remembers at most `peersMax` peers. */
export const createLimiter = (peersMax: number): Limiter => {
  /** The lowest class first. In each class, the peer that sent nothing for the longest time comes first. */
  const rows = TRUST_CLASSES.map(() => new Map<Did, Bucket>());
  const take = (peer: Did): Bucket | undefined => {
    const row = rows.find((each) => each.has(peer));
    const bucket = row?.get(peer);
    row?.delete(peer);
    return bucket;
  };

  /** For a peer that is not remembered; undefined if only busy peers of higher classes are. */
  const bucketFor = (now: number, served: TrustClass): Bucket | undefined => {
    const full = { tokens: BUDGETS[served].messagesBurstMax, served, at: now };
    if (rows.reduce((sum, { size }) => sum + size, 0) < peersMax) return full;
    const silent = rows.flatMap(([first]) => (first ? [first] : []));
    // A time in the future comes from a clock that was set back, and says nothing of a busy peer.
    const spare = silent.find(([, { at }]) => Math.abs(now - at) >= FULL_AFTER_MS);
    const [displaced, bucket] = spare ?? silent[0]!;
    if (!spare && rankOf(bucket.served) > rankOf(served)) return undefined;
    take(displaced);
    return !spare && bucket.served === served ? bucket : full;
  };

  return (now, peer, served) => {
    const found = take(peer) ?? bucketFor(now, served);
    if (!found) return false;
    const bucket = settled(now, found, served);
    rows[rankOf(served)]!.set(peer, bucket);
    if (bucket.tokens < 1 - ROUNDING) return false;
    bucket.tokens -= 1;
    return true;
  };
};
