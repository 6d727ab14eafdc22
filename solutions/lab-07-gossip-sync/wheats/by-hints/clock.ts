/** Version vectors, written from the third hints. */
import type { VectorClock, VectorClocks } from '#contracts/clock.ts';

// The copy of the left vector is there already. Go through the counters of the right vector. Where the copy has
// less, or nothing, set the larger number.
export const merge: VectorClocks['merge'] = (left, right) => {
  const merged = new Map(left);
  for (const [author, count] of right) {
    const own = merged.get(author);
    if (own === undefined || own < count) merged.set(author, count);
  }
  return merged;
};

// Write one small function: is any counter of the first vector larger than the same counter of the second? Call
// it in both directions. Twice no is equal, twice yes is concurrent.
const hasLarger = (first: VectorClock, second: VectorClock): boolean =>
  [...first].some(([author, count]) => count > (second.get(author) ?? 0));

export const compare: VectorClocks['compare'] = (left, right) => {
  const [isAhead, isBehind] = [hasLarger(left, right), hasLarger(right, left)];
  if (isAhead === isBehind) return isAhead ? 'concurrent' : 'equal';
  return isAhead ? 'after' : 'before';
};

// Merge all of them, beginning with an empty vector. Then, in a copy of the result, set the counter of the
// author to the number of this entry.
export const ofRecord: VectorClocks['ofRecord'] = (author, sequence, links) =>
  new Map(links.reduce(merge, new Map())).set(author, sequence);
