/** Follows the third hint word for word. The ranges come in another order than those of the solution. */
import type { Clock, Run } from '#given/lab-08-pull-protocol';

export function lacking(held: Clock, claimed: Clock): readonly Run[] {
  const ranges: Run[] = [];
  // Go through the authors of the peer's vector. If its counter is higher than yours, the range goes from your
  // counter + 1 to its counter.
  for (const [author, counter] of Object.entries(claimed)) {
    const mine = held[author] ?? 0;
    if (counter > mine) ranges.unshift({ author, from: mine + 1, to: counter });
  }
  return ranges;
}
