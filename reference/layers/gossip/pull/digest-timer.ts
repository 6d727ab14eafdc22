/**
 * The digest timer: exponential backoff with jitter.
 *
 * The interval doubles while nothing changes, and is reset when something does. An idle network therefore sends few
 * digests, and a busy one repairs a loss within seconds. The jitter keeps nodes from sending at the same time.
 */
import type { GossipSettings } from '#contracts/gossip.ts';

export interface DigestTimer {
  /** The delay until the next digest. It doubles with each call, unless `reset` was called in between. */
  nextDelayMs(): number;
  /** Returns to the shortest interval. Returns a new delay if the running one is longer. */
  reset(): number | undefined;
}

export const createDigestTimer = (settings: GossipSettings, random: () => number): DigestTimer => {
  const { digestIntervalMs, digestIntervalMsMax, digestJitterMs } = settings;
  let intervalMs = digestIntervalMs;
  let isIdle = false;
  const jittered = (): number => intervalMs + Math.round((2 * random() - 1) * digestJitterMs);
  return {
    nextDelayMs() {
      intervalMs = isIdle ? Math.min(intervalMs * 2, digestIntervalMsMax) : digestIntervalMs;
      isIdle = true;
      return jittered();
    },
    reset() {
      isIdle = false;
      if (intervalMs === digestIntervalMs) return undefined;
      intervalMs = digestIntervalMs;
      return jittered();
    },
  };
};
