/** The real node, many times, in virtual time: what `murmuration-kit sim` runs. */
import { setImmediate } from 'node:timers/promises';
import { referenceLayers } from '#reference/layers/layers.ts';
import { planWith } from '#reference/sim/nemesis/draw.ts';
import { simulate } from '#reference/sim/simulation.ts';
import { inRange, seedText, whole } from './ranges.ts';

/** A cluster, and what is done to it. */
export interface ClusterOptions {
  /** The same seed gives the same run with the same version of the kit. */
  readonly seed: string | number;
  /** From 2 to 200. Default: 5. */
  readonly nodes?: number | undefined;
  /** Payments that members attempt, one every half second of virtual time. Default: 60. */
  readonly payments?: number | undefined;
  /** Share of frames that the network loses, from 0 to 0.9. Default: 0.2. */
  readonly loss?: number | undefined;
  /** Share of frames that arrive twice, from 0 to 1. Default: 0.1. */
  readonly duplicates?: number | undefined;
  /** How often the network falls into two parts for a while. Default: 2. */
  readonly partitions?: number | undefined;
  /** How often a node loses power and comes back from its disk. Default: 2. */
  readonly crashes?: number | undefined;
}

/** How a run ended. */
export interface ClusterReport {
  /**
   * `held`: every law held, and all nodes agree. `broken`: `violations` says which law did not. `stalled`: no law was
   * broken, but the nodes did not agree in time. `unknown`: no payment reached all nodes, so nothing was shown.
   */
  verdict: 'held' | 'broken' | 'stalled' | 'unknown';
  /** The laws have their names from the manual: `conserved`, `kept`, `agreed`. */
  violations: { law: string; node: string; detail: string }[];
  /** Payments that were confirmed to their authors. All of them must be on every node at the end. */
  confirmed: number;
  /** Virtual time from the end of the faults until all nodes agreed; null if they did not. */
  agreedAfterMs: number | null;
  /** A hash of every delivery with its time and place: two equal runs have the same. */
  trace: string;
}

/**
 * Runs a cluster of real nodes over a simulated network, disk and clock, while members pay each other and faults happen.
 * `murmuration-kit sim seed 7` has the same run as `{ seed: 7 }`, and can draw it.
 *
 * Takes a second or two of one processor, in which this thread does nothing else. Rejects with a RangeError for an option
 * that does not fit.
 */
export const simulateCluster = async (options: ClusterOptions): Promise<ClusterReport> => {
  const plan = planWith({
    seed: seedText(options.seed),
    nodes: whole('nodes', options.nodes ?? 5, 2, 200),
    entries: whole('payments', options.payments ?? 60, 0, 100_000),
    loss: inRange('loss', options.loss ?? 0.2, 0, 0.9),
    duplicates: inRange('duplicates', options.duplicates ?? 0.1, 0, 1),
    reorder: true,
    partitions: whole('partitions', options.partitions ?? 2, 0, 100),
    crashes: whole('crashes', options.crashes ?? 2, 0, 100),
  });
  // A run takes the clock away from everybody. It begins when nobody else has anything to do, and ends before they have.
  await setImmediate();
  const report = await simulate({ plan, layersOf: () => referenceLayers });
  return {
    verdict: report.verdict,
    violations: report.violations.map((violation) => ({ ...violation })),
    confirmed: report.acknowledged,
    agreedAfterMs: report.healedMs ?? null,
    trace: report.traceHash,
  };
};
