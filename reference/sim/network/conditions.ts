/**
 * The settings of the simulated network, such as delay, loss and bandwidth, with their defaults. One set of conditions
 * holds for the whole network. A pair of addresses may override any of them, in one direction.
 */
import assert from 'node:assert/strict';

export interface Conditions {
  /** The delay of a frame is uniformly distributed between these two. The defaults are 1 and 10. */
  readonly delayMsMin: number;
  readonly delayMsMax: number;
  /** The share of frames that are lost, from 0 (the default) to 1. At 1, the direction acts as if it were blocked. */
  readonly dropRate: number;
  /** The share of frames that arrive twice, each copy after its own delay. The default is 0. */
  readonly duplicateRate: number;
  /** Whether a frame may overtake others. If false, it waits for the frames that were sent before it. */
  readonly reorder: boolean;
  /** The bandwidth of one link in one direction. The default is Infinity. */
  readonly bytesPerSecondMax: number;
  /** Whether the receiver gets each frame in chunks, cut at random positions. */
  readonly cut: boolean;
}

/** The default conditions: a fast network without faults. */
const CALM: Conditions = {
  delayMsMin: 1,
  delayMsMax: 10,
  dropRate: 0,
  duplicateRate: 0,
  reorder: false,
  bytesPerSecondMax: Infinity,
  cut: false,
};

export interface ConditionTable {
  of(from: string, to: string): Conditions;
  set(changes: Partial<Conditions>): void;
  /** Replaces the overrides for this direction. Undefined removes them. */
  setPair(from: string, to: string, changes: Partial<Conditions> | undefined): void;
}

export const createConditionTable = (changes: Partial<Conditions>): ConditionTable => {
  let base = merge(CALM, changes);
  const overrides = new Map<string, Partial<Conditions>>();
  // The merged conditions are cached, because every frame needs them and they change only a few times in a run.
  const merged = new Map<string, Conditions>();
  const nameOf = (from: string, to: string): string => `${from} ${to}`;

  return {
    of(from, to) {
      if (overrides.size === 0) return base;
      const name = nameOf(from, to);
      return merged.getOrInsertComputed(name, () => merge(base, overrides.get(name) ?? {}));
    },
    set(wanted) {
      base = merge(base, wanted);
      merged.clear();
    },
    setPair(from, to, wanted) {
      const name = nameOf(from, to);
      if (wanted === undefined) overrides.delete(name);
      else {
        merge(base, wanted);
        overrides.set(name, wanted);
      }
      merged.clear();
    },
  };
};

const merge = (base: Conditions, changes: Partial<Conditions>): Conditions => {
  const all = { ...base, ...changes };
  assert(
    all.delayMsMin >= 0 && all.delayMsMax >= all.delayMsMin && all.delayMsMax < Infinity,
    `delays from ${all.delayMsMin} to ${all.delayMsMax} ms`,
  );
  for (const rate of [all.dropRate, all.duplicateRate]) {
    assert(rate >= 0 && rate <= 1, `a rate is from 0 to 1, not ${rate}`);
  }
  assert(all.bytesPerSecondMax > 0, `bandwidth is above 0: to cut a link off, block it`);
  return all;
};
