/** What a network counted: for each address, and in all. */

export interface TrafficCounter {
  frames: number;
  bytes: number;
}

/** Sent and duplicated are delivered, dropped or still under way: no frame is counted away. */
export interface FrameCounts {
  /** Accepted by `send` at this address. */
  readonly sent: TrafficCounter;
  /** Second copies of what was sent at this address. */
  readonly duplicated: TrafficCounter;
  /** Of what was sent to this address. */
  readonly delivered: TrafficCounter;
  /** Of what was sent at this address, whatever the cause. */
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
    const known = each.get(address) ?? emptyTraffic();
    each.set(address, known);
    return known;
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
