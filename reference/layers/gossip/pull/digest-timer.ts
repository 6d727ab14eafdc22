/**
 * The timer that decides when gossip sends its next digest. It uses exponential backoff with jitter.
 *
 * The interval doubles while nothing changes, and is reset when something does. An idle network therefore sends few
 * digests, and a busy one repairs a loss within seconds. The jitter keeps nodes from sending at the same time.
 */
import type { GossipSettings } from '#contracts/gossip.ts';

export interface DigestTimer {
  /** The delay until the next digest. Each call doubles it up to a maximum, unless `reset` was called in between. */
  nextDelayMs(): number;
  /** Goes back to the shortest interval. If it was longer, the caller must set the timer to the returned delay. */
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
