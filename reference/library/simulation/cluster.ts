/**
 * `simulateCluster` of `murmuration-kit/sim`: runs a cluster of real nodes in virtual time, as the command
 * `murmuration-kit sim` does.
 */
import { setImmediate } from 'node:timers/promises';
import { referenceLayers } from '#reference/layers/layers.ts';
import { planWith } from '#reference/sim/nemesis/draw.ts';
import { simulate } from '#reference/sim/simulation.ts';
import { inRange, seedText, whole } from './ranges.ts';

/** The options of `simulateCluster`: the size of the cluster, its load and its faults. */
export interface ClusterOptions {
  /** The same seed gives the same run with the same version of the kit. */
  readonly seed: string | number;
  /** The number of nodes, from 2 to 200. Default: 5. */
  readonly nodes?: number | undefined;
  /** The number of payments that members attempt, one every half second of virtual time. Default: 60. */
  readonly payments?: number | undefined;
  /** The fraction of frames that the network loses, from 0 to 0.9. Default: 0.2. */
  readonly loss?: number | undefined;
  /** The fraction of frames that arrive twice, from 0 to 1. Default: 0.1. */
  readonly duplicates?: number | undefined;
  /** How many times the network is partitioned into two parts for a while. Default: 2. */
  readonly partitions?: number | undefined;
  /** How many times a node loses power and restarts from its disk. Default: 2. */
  readonly crashes?: number | undefined;
}

/** The result of `simulateCluster`. */
export interface ClusterReport {
  /**
   * The outcome of the run.
   *
   * - `held`: every property held, and all nodes agree.
   * - `broken`: a property was violated. `violations` shows which.
   * - `stalled`: no property was violated, but the nodes did not agree in time.
   * - `unknown`: no payment reached all nodes, so the run shows nothing.
   */
  verdict: 'held' | 'broken' | 'stalled' | 'unknown';
  /** The violated properties. `law` is a name from the manual, such as `conserved`, `kept` or `agreed`. */
  violations: { law: string; node: string; detail: string }[];
  /** The number of payments that were confirmed to their authors. All of them must be on every node at the end. */
  confirmed: number;
  /** The virtual time from the end of the faults until all nodes agreed. Null if they did not. */
  agreedAfterMs: number | null;
  /** A hash of every delivery with its time and place. Two equal runs have the same hash. */
  trace: string;
}

/**
 * Runs a cluster of real nodes over a simulated network, disk and clock, while members pay each other and faults
 * happen. `murmuration-kit sim seed 7` has the same run as `{ seed: 7 }`, and can draw it.
 *
 * A run takes a second or two on one processor, and blocks this thread meanwhile. Rejects with a RangeError for an
 * invalid option.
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
  // A run disables the real clock for all code. So it begins after pending work is done, and ends before other code
  // runs.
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
