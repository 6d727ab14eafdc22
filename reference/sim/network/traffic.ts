/** Counts the frames and bytes in the simulated network, for each address and in total. */

export interface TrafficCounter {
  frames: number;
  bytes: number;
}

/**
 * The traffic counters. In the totals, `sent` + `duplicated` = `delivered` + `dropped` + the frames still under way.
 */
export interface FrameCounts {
  /** The frames that `send` has accepted at this address. */
  readonly sent: TrafficCounter;
  /** The second copies of frames that were sent from this address. */
  readonly duplicated: TrafficCounter;
  /** The frames that were delivered to this address. */
  readonly delivered: TrafficCounter;
  /** The frames that were sent from this address and lost, whatever the cause. */
  readonly dropped: TrafficCounter;
}

const emptyTraffic = (): FrameCounts => ({
  sent: { frames: 0, bytes: 0 },
  duplicated: { frames: 0, bytes: 0 },
  delivered: { frames: 0, bytes: 0 },
  dropped: { frames: 0, bytes: 0 },
});

export interface TrafficBook {
  count(what: keyof FrameCounts, address: string, byteCount: number): void;
  /** Live figures of one address, or of all. */
  of(address: string | undefined): FrameCounts;
}

export const createTrafficBook = (): TrafficBook => {
  const all = emptyTraffic();
  const each = new Map<string, FrameCounts>();

  const of = (address: string | undefined): FrameCounts => {
    if (address === undefined) return all;
    return each.getOrInsertComputed(address, () => emptyTraffic());
  };

  return {
    count(what, address, byteCount) {
      for (const tally of [all[what], of(address)[what]]) {
        tally.frames += 1;
        tally.bytes += byteCount;
      }
    },
    of,
  };
};
