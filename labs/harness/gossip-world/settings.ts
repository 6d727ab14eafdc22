/** The gossip settings of the simulated nodes of lab 07. */
import type { GossipSettings } from '#contracts/gossip.ts';

/** The defaults of the real node. */
export const SETTINGS: GossipSettings = {
  digestIntervalMs: 10_000,
  digestJitterMs: 2_000,
  digestIntervalMsMax: 80_000,
  digestSpacingMs: 5_000,
  pullTimeoutMs: 5_000,
  requestRetryMs: 1_000,
  pushBytesMax: 8_192,
  pullBytesMax: 1_048_576,
  waitingMax: 4_096,
};
