/** Bugs in the council layer. */
import type { CreateCouncilLayer } from '#contracts/council.ts';
import { votingDirectly } from '../council/direct.ts';

type Mutant = (create: CreateCouncilLayer) => CreateCouncilLayer;

/** Half of the stewards are a quorum, so two quorums need not share a steward. */
export const halfQuorum: Mutant = (create) => (options) => {
  const { genesis, swarm } = options;
  const half = (stewards: number): number => Math.ceil(stewards / 2);
  return create({
    ...options,
    genesis: { ...genesis, quorum: half(genesis.stewards.length) },
    swarm: { ...swarm, quorum: (count) => ({ ...swarm.quorum(count), votesMin: half(count) }) },
  });
};

/** A person's yes is the binding vote. That is safe, but votes can split for ever. */
export const noOrdering: Mutant = (create) => (options) => votingDirectly(create(options));
