/**
 * Puts the swarm layer (layer 12) together from its parts: quorum, tally, Merkle tree and the id of a state. The
 * engines that run whole swarms are in `swarm/engines/`, and their agents in `swarm/agents/`.
 */
import type { CreateSwarm } from '#contracts/swarm.ts';
import { merkle } from './merkle.ts';
import { quorumOf } from './quorum.ts';
import { stateId } from './state.ts';
import { createTally } from './tally.ts';

/** The reference implementation of layer 12. */
export const create: CreateSwarm = () => ({
  quorum: quorumOf,
  tally: createTally,
  merkle,
  stateId,
});
