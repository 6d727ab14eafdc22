/**
 * `murmuration-kit/sim`: distributed systems in virtual time. All random numbers come from a seed, so a run can be
 * repeated.
 *
 * - `createSimulation` simulates a protocol of your own.
 * - `simulateCluster` simulates the nodes of this kit.
 */
export { createSimulation } from './simulation/protocol.ts';
export type {
  Random,
  SimulatedNode,
  Simulation,
  SimulationOptions,
} from './simulation/protocol.ts';
export { simulateCluster } from './simulation/cluster.ts';
export type { ClusterOptions, ClusterReport } from './simulation/cluster.ts';
