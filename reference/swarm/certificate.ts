/**
 * The quorum certificate: a state and enough signed votes for it. Anybody who has the members' keys can check it.
 *
 * The simulator sends no bytes, but it counts them. A certificate would hold the state's fields and its writer's
 * signature, the number of members, a bit for each member, and the signatures of the voters in that order.
 */
import type { QuorumCertificate, SignedState, Vote } from '#contracts/swarm.ts';
import { HASH_BYTES } from '#reference/layers/swarm/hash.ts';

export const SIGNATURE_BYTES = 64;
/** A signed state has an epoch, a version, two hashes, the number of its writer and a signature. */
export const STATE_BYTES = 2 * 8 + 2 * HASH_BYTES + 4 + SIGNATURE_BYTES;

/** Sorts the votes by voter. It does not check whether they are enough, or whose they are. */
export const certify = (state: SignedState, votes: Iterable<Vote>): QuorumCertificate => ({
  state,
  votes: [...votes].sort((left, right) => left.voter - right.voter),
});

/** The size of a certificate with that many votes. */
export const certificateBytes = (members: number, votes: number): number =>
  STATE_BYTES + 4 + Math.ceil(members / 8) + votes * SIGNATURE_BYTES;
