/**
 * A merge: a peer sends a batch of entries, and the operator of the
 * node wants to know what became of them.
 */
import { todo } from '#checkpoint';
import type {
  Entry,
  Report,
  Rule,
} from '#given/lab-09-merge-quarantine';

/**
 * 09.5 What became of a batch. `held` are the entries that the node
 * had before. `standing` is a fork choice rule, perhaps not yours: it
 * returns the ids of the entries that count.
 *
 * Each entry of the batch is in exactly one of `accepted`,
 * `quarantined` and `duplicates`. `displaced` has the entries that
 * counted before the batch, and do not count after it. No list has
 * another id, or one twice.
 *
 * No entry is twice in a batch. A batch can be empty.
 */
export const merge = (
  held: readonly Entry[],
  batch: readonly Entry[],
  standing: Rule,
): Report => {
  return todo('09.5');
};
