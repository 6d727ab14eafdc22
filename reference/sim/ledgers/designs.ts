/** The three ledger designs that `npm run sim ledgers` compares (gossip, quorum and Raft), and their guarantees. */
import type { NodeLayers } from '#contracts/layers.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { create as raft } from '#reference/layers/raft/raft.ts';
import { create as service } from '#reference/layers/raft/service.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import { createGossipLedger } from './gossip.ts';
import type { Ledger, Setup } from './ledger.ts';
import { createQuorumLedger } from './quorum.ts';
import { createRaftLedger, type RaftProgram } from './raft.ts';

/** A design and its guarantees. A run is checked against the guarantees, but no measurement comes from them. */
export interface Design {
  readonly name: 'gossip' | 'quorum' | 'raft';
  /** How many of the nodes must take part before a payment is confirmed. */
  readonly quorum: (nodes: number) => number;
  /** The number of Byzantine nodes up to which the design keeps its guarantees. No run has such a node. */
  readonly byzantineMax: (nodes: number) => number;
  /** Whether a confirmed payment is never taken back. */
  readonly isFinal: boolean;
  readonly isLinearizable: boolean;
  readonly create: (setup: Setup) => Ledger | Promise<Ledger>;
}

/** How many faulty nodes a design tolerates if all of them crash, or else if all of them are Byzantine. */
export interface Tolerance {
  readonly crashed: number;
  readonly byzantine: number;
}

/** Crashes are tolerated as long as the other nodes are a quorum. */
export const toleranceOf = (design: Design, nodes: number): Tolerance => ({
  crashed: nodes - design.quorum(nodes),
  byzantine: design.byzantineMax(nodes),
});

const majorityOf = (nodes: number): number => Math.floor(nodes / 2) + 1;

export const gossipDesign = (layers: NodeLayers = referenceLayers): Design => ({
  name: 'gossip',
  quorum: () => 1,
  byzantineMax: (nodes) => nodes - 1,
  isFinal: false,
  isLinearizable: false,
  create: (setup) => createGossipLedger(setup, layers),
});

/** It promises no linearizability, because a node refuses a payment by its own balances, which may be stale. */
export const quorumDesign = (rule = quorumOf): Design => ({
  name: 'quorum',
  quorum: (nodes) => quorumOf(nodes).votesMin,
  byzantineMax: (nodes) => quorumOf(nodes).faultsMax,
  isFinal: true,
  isLinearizable: false,
  create: (setup) => createQuorumLedger(setup, rule),
});

/** The quorum ledger under Raft's assumption that no node lies: a majority of the votes is enough. */
export const majorityDesign = (): Design => ({
  ...quorumDesign((members) => ({ members, faultsMax: 0, votesMin: majorityOf(members) })),
  quorum: majorityOf,
  byzantineMax: () => 0,
});

export const raftDesign = (load = (): RaftProgram => ({ raft, service })): Design => ({
  name: 'raft',
  quorum: majorityOf,
  byzantineMax: () => 0,
  isFinal: true,
  isLinearizable: true,
  create: (setup) => createRaftLedger(setup, load),
});
