/**
 * Step 1, order: version vectors. A vector has one counter per author:
 * how many of her entries are stored.
 *
 * A vector is a `ReadonlyMap` from author to counter. An absent counter
 * means 0, and no vector contains a 0. No function here changes an
 * argument, or a result that it has returned before.
 */
import { todo } from '#checkpoint';
import type { VectorClocks } from '#contracts/clock.ts';

/**
 * 07.1 Two nodes have exchanged all their entries. This is the vector
 * that both have afterwards.
 */
export const merge: VectorClocks['merge'] = (left, right) => {
  const merged = new Map(left);
  todo('07.1');
  return merged;
};

/**
 * 07.2 The causal order of two vectors.
 *
 *   'equal'        both count the same entries
 *   'before'       the right side has every entry of the left side,
 *                  and more
 *   'after'        the left side has every entry of the right side,
 *                  and more
 *   'concurrent'   each side has an entry that the other lacks
 */
export const compare: VectorClocks['compare'] = (left, right) =>
  todo('07.2');

/**
 * 07.3 The vector of one entry, which covers its causal history and
 * the entry itself. `links` are the vectors of its parents; the first
 * entry of a topic has none. The counter of `author` is `sequence`, the
 * entry's number.
 */
export const ofRecord: VectorClocks['ofRecord'] = (
  author,
  sequence,
  links,
) => todo('07.3');
