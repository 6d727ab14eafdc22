/**
 * Vector clocks, as pure functions on maps.
 *
 * A clock has one counter for each author. It is before another clock if none of its counters is larger. If each
 * clock has a larger counter, the two are concurrent. Counters at zero are left out, so that equal clocks look equal.
 */
import type { ClockOrder, VectorClock } from '#contracts/clock.ts';
import type { Did } from '#contracts/identifiers.ts';

/** Whether some component of `left` is larger than that of `right`. */
const exceeds = <Name>(left: VectorClock<Name>, right: VectorClock<Name>): boolean => {
  for (const [author, count] of left) if (count > (right.get(author) ?? 0)) return true;
  return false;
};

/** Whether `left` is before or after `right`, or whether each has seen something that the other has not. */
export const compare = <Name>(left: VectorClock<Name>, right: VectorClock<Name>): ClockOrder => {
  const leftAhead = exceeds(left, right);
  const rightAhead = exceeds(right, left);
  if (leftAhead && rightAhead) return 'concurrent';
  if (leftAhead) return 'after';
  return rightAhead ? 'before' : 'equal';
};

/** The larger count of each name: everything that either side has seen. */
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
