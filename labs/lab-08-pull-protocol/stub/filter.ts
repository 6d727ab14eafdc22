/**
 * Bloom filters: all your ids in a few bits each.
 *
 * If two version vectors are equal and the logs still differ, you
 * send a filter of your ids. The peer sends what is not in it. A false
 * positive is an id that the filter seems to have although it was never
 * put in. That entry is not sent.
 *
 * `places(filter, id)` returns the bit positions of an id. The id must
 * be a hash: in your own tests, write `idOf('ann#1')`.
 */
import { todo } from '#checkpoint';
import {
  places,
  type Filter,
  type Shape,
} from '#given/lab-08-pull-protocol';

/**
 * 08.2 and 08.8 The size m (`bits`) and the number of hashes k of a
 * filter for n ids. `count` is n: 0 to 1 000 000.
 *
 * Peers accept only a power of two from 64 to 65 536 as m, and a whole
 * number from 1 to 16 as k. Within that, m is your decision: a larger
 * filter costs bytes, and a smaller one costs rounds. Step 3 has the
 * limits for both.
 *
 * For your m, k gives the lowest false-positive rate. The chapter has
 * the formula for the best k under "Bloom Filters", and you may round
 * it up or down.
 */
export const shape = (count: number): Shape => {
  return todo('08.2');
};

/**
 * 08.3 and 08.4 Builds the filter of these ids, in a shape that peers
 * accept. Call `shape` to get one.
 *
 * A bit is 1 if it is at a position of one of the ids, and 0 if it
 * is not. The filter has the salt that it is given, so that a false
 * positive does not last for ever.
 */
export const fill = (ids: readonly string[], salt: string): Filter => {
  return todo('08.3');
};

/**
 * 08.3 Whether the bits at all positions of this id are 1. There is no
 * false negative.
 *
 * The filter may come from a peer, with any shape that peers accept.
 */
export const has = (filter: Filter, id: string): boolean => {
  return todo('08.3');
};
