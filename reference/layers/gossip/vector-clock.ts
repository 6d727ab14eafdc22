/**
 * Vector clocks, as pure functions on maps. Gossip uses them as version vectors, which count the records of each
 * author.
 *
 * A clock has one counter for each author. It is before another clock if the two differ and none of its counters is
 * larger. If each clock has a larger counter, the two are concurrent. Counters at zero are left out, so that equal
 * clocks have the same entries.
 */
import type { ClockOrder, VectorClock } from '#contracts/clock.ts';
import type { Did } from '#contracts/identifiers.ts';

/** Whether some counter of `left` is larger than the same counter of `right`. */
const exceeds = <Name>(left: VectorClock<Name>, right: VectorClock<Name>): boolean => {
  for (const [author, count] of left) if (count > (right.get(author) ?? 0)) return true;
  return false;
};

/** Returns whether `left` is before `right`, after it, equal to it, or concurrent with it. */
export const compare = <Name>(left: VectorClock<Name>, right: VectorClock<Name>): ClockOrder => {
  const leftAhead = exceeds(left, right);
  const rightAhead = exceeds(right, left);
  if (leftAhead && rightAhead) return 'concurrent';
  if (leftAhead) return 'after';
  return rightAhead ? 'before' : 'equal';
};

/** Merges two clocks into a new one, which has the larger value of each counter. */
export const merge = <Name>(
  left: VectorClock<Name>,
  right: VectorClock<Name>,
): VectorClock<Name> => {
  const merged = new Map<Name, number>();
  for (const clock of [left, right]) {
    for (const [author, count] of clock) {
      if (count > (merged.get(author) ?? 0)) merged.set(author, count);
    }
  }
  return merged;
};

/** The clock of a record: the merged clocks of its links, with its own sequence for its author. */
export const ofRecord = (
  author: Did,
  sequence: number,
  links: readonly VectorClock[],
): VectorClock =>
  [...links, new Map([[author, sequence]])].reduce<VectorClock>(merge, new Map<Did, number>());
