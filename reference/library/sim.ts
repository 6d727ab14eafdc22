/**
 * `murmuration-kit/sim`: deterministic simulation of distributed systems in virtual time. All random numbers come from
 * a seed, so a run can be repeated.
 *
 * - `explore` searches for the smallest run in which a protocol of your own violates one of its properties (laws).
 * - `createSimulation` simulates one run that you direct yourself.
 * - `simulateCluster` simulates the nodes of this kit.
 */
export { answered, linearizable } from '#reference/sim/protocol/laws.ts';
export type * from '#contracts/protocol.ts';
export type { ExploreReport } from '#reference/sim/protocol/tally.ts';
export { explore, type ExploreOptions, type Failure } from './simulation/explore.ts';
export { createSimulation } from './simulation/protocol.ts';
export type {
  Random,
  SimulatedNode,
  Simulation,
  SimulationOptions,
} from './simulation/protocol.ts';
export { simulateCluster } from './simulation/cluster.ts';
export type { ClusterOptions, ClusterReport } from './simulation/cluster.ts';
