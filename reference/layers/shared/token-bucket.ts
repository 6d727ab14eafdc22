/** A token bucket: a rate limit that allows bursts. */

/** A token bucket that gets the time as an argument, in milliseconds. A clock that goes back adds no tokens. */
export interface TokenBucket {
  /** Takes a token if there is one, and returns whether there was one. */
  take(now: number): boolean;
}

/** A full bucket of `burst` tokens, which gains one token every `spacingMs`. */
export const createTokenBucket = (spacingMs: number, burst: number): TokenBucket => {
  let tokens = burst;
  let updatedAt: number | undefined;
  return {
    take(now) {
      const elapsedMs = updatedAt === undefined ? 0 : Math.max(0, now - updatedAt);
      tokens = Math.min(burst, tokens + elapsedMs / spacingMs);
      updatedAt = now;
      if (tokens < 1) return false;
      tokens -= 1;
      return true;
    },
  };
};
