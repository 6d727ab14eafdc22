/** Runs of the consensus algorithms for tests. They share keys, so each signature is made and verified once. */
import { CATALOG, type AlgorithmName } from '#reference/swarm/consensus/catalog.ts';
import { runConsensus } from '#reference/swarm/consensus/engine.ts';
import { drawMixture, NO_FAULTS, type Faults } from '#reference/swarm/consensus/faults.ts';
import type { RunOptions } from '#reference/swarm/consensus/run.ts';
import { createSharedKeys } from '#reference/swarm/consensus/signing.ts';

export const keys = createSharedKeys();

export const runWith = (
  algorithm: AlgorithmName,
  agents: number,
  faults: Partial<Faults> = {},
  more: Partial<RunOptions> = {},
) =>
  runConsensus({ algorithm, agents, seed: 1, keys, faults: { ...NO_FAULTS, ...faults }, ...more });

export const mixtureOf = (algorithm: AlgorithmName, agents: number, seed: number): RunOptions => {
  const faults = drawMixture(agents, CATALOG[algorithm].bounds(agents), seed);
  return { algorithm, agents, seed, keys, faults };
};
