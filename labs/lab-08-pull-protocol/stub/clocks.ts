/**
 * Version vectors: what a peer says that it has.
 *
 * The digest of a peer has its version vector: one counter for each
 * author, however long the log is. An author is a DID, or a name such
 * as `ann`.
 */
import { todo } from '#checkpoint';
import type { Clock, Run } from '#given/lab-08-pull-protocol';

/**
 * 08.1 The entries that the peer has and that you lack, as ranges that
 * include both ends.
 *
 * The entries of an author have the numbers 1, 2, 3 and so on, and a
 * node has all of them up to its counter. An author that is not in a
 * vector has the counter 0. There is at most one range for each author,
 * and none is empty. Their order is free.
 */
export const lacking = (mine: Clock, theirs: Clock): readonly Run[] => {
  return todo('08.1');
};
