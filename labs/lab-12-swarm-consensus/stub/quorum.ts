/**
 * Quorums: how many votes decide, which lists of votes are
 * certificates, and how large a committee is.
 *
 * Some members are faulty, and nobody knows which ones. A faulty member
 * can crash, or vote for two states of one version. An honest member
 * votes for one. The comments say what must hold, not how to get there.
 */
import { todo } from '#checkpoint';
import {
  unsafeChance,
  type StateId,
  type Vote,
} from '#given/lab-12-swarm-consensus';

/**
 * 12.1 The size of a quorum, for one member or more.
 * Up to f = `(members - 1) / 3` are faulty, rounded down.
 *
 * Two states of one version never both get a quorum. The correct
 * members can decide without the faulty ones.
 */
export const votesMin = (members: number): number => {
  return todo('12.1');
};

/**
 * 12.4 Whether these votes are a certificate: they prove to an outsider
 * that a quorum of the members voted for `state`. Anybody can make a
 * key and sign with it, and add any vote to a list. Call `votesMin` for
 * the size of a quorum.
 */
export const convinces = (
  state: StateId,
  votes: readonly Vote[],
  members: number,
): boolean => {
  return todo('12.4');
};

/**
 * 12.7 The size of the committee. It is a random sample of the agents,
 * of which up to `faultyMax` are Byzantine.
 *
 * The committee has 1 to 500 members, and is unsafe in at most one draw
 * of 10 000. There are 500 to a million agents, and at most a fifth of
 * them are Byzantine.
 *
 * The size is your decision. Every vote is a signature, which all
 * agents must store and check.
 */
export const committee = (
  agents: number,
  faultyMax: number,
): number => {
  return todo('12.7');
};
