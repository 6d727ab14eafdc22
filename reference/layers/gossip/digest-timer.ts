/**
 * The digest timer: when to send the next digest.
 *
 * The cadence backs off while nothing changes and starts anew when something does, so that an idle
 * cooperative costs next to nothing and a busy one repairs itself within seconds. Jitter keeps nodes
 * from beating together.
 */
import type { GossipSettings } from '#contracts/gossip.ts';

/** The time until the next digest of one topic. */
export interface Cadence {
  /** Gives the delay until the next digest, doubling while nothing changed. */
  next(): number;
  /** Something changed. Gives a new delay if the one under way has become too long. */
  changed(): number | undefined;
}

export const createCadence = (settings: GossipSettings, random: () => number): Cadence => {
  const { digestIntervalMs, digestIntervalMsMax, digestJitterMs } = settings;
  let intervalMs = digestIntervalMs;
  let quiet = false;
  const jittered = (): number => intervalMs + Math.round((2 * random() - 1) * digestJitterMs);
  return {
    next() {
      intervalMs = quiet ? Math.min(intervalMs * 2, digestIntervalMsMax) : digestIntervalMs;
      quiet = true;
      return jittered();
    },
    changed() {
      quiet = false;
      if (intervalMs === digestIntervalMs) return undefined;
      intervalMs = digestIntervalMs;
      return jittered();
    },
  };
};
