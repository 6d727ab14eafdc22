/**
 * `murmuration-kit/gossip`: replicates the signed records of a topic by gossip. Every record reaches every replica,
 * even over links that lose messages.
 *
 * `createReplica` needs a function of yours that sends JSON to a peer.
 */
export { createReplica, type Replica, type ReplicaOptions } from './replicas/replica.ts';
export type { ImportReport } from './replicas/report.ts';
