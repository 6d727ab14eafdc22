/**
 * Computes, from the number of members m, how many of them may be faulty (f) and how many votes are a quorum (q).
 *
 * Two sets of q among m members share at least 2q - m of them. With q = floor((m + f) / 2) + 1 that is at least f + 1,
 * so one shared member is honest. An honest member votes once, so two quorums for one version are for the same state.
 * If m >= 3f + 1, the m - f honest members are a quorum by themselves, so f silent members cannot block a decision
 * (Malkhi and Reiter, "Byzantine quorum systems", 1998).
 */
import assert from 'node:assert/strict';
import type { Quorum } from '#contracts/swarm.ts';

/** The most members of a swarm. Messages carry the number of a member in 32 bits. */
export const MEMBERS_MAX = 2 ** 32;

/** Returns f as `faultsMax` and q as `votesMin`. It throws unless `members` is a whole number from 1 to MEMBERS_MAX. */
export const quorumOf = (members: number): Quorum => {
  assert(
    Number.isSafeInteger(members) && members >= 1 && members <= MEMBERS_MAX,
    `expected from 1 to ${MEMBERS_MAX} members, came ${members}`,
  );
  const faultsMax = Math.floor((members - 1) / 3);
  return { members, faultsMax, votesMin: Math.floor((members + faultsMax) / 2) + 1 };
};
