/**
 * Checkpoints in the plain ledger: the stewards (the members who make final decisions) certify the heads of some
 * chains, and all entries up to these heads are _settled_. A settled entry wins its fork whatever the ids are, and its
 * chain continues after it.
 */
import type { RecordId } from '#contracts/identifiers.ts';
import { chainTo, type Decided, type Entries } from './entries.ts';
import { forksIn } from './fork-rule.ts';

/** The ids of these heads, and of the entries before them in their chains. */
export const coveredBy = (heads: readonly RecordId[], entries: Entries): ReadonlySet<RecordId> =>
  new Set(heads.flatMap((head) => chainTo(head, entries)).map(({ id }) => id));

/**
 * Leaves out the entries that conflict with settled ones, and all entries after them in their chains, so that the fork
 * choice rule sees no fork there. The caller must list each entry after its `previous`.
 */
export const withoutOverruled = (
  linked: readonly Decided[],
  settled: ReadonlySet<RecordId>,
): readonly Decided[] => {
  const losers = forksIn(linked).flatMap((rivals) => {
    const winner = rivals.find((id) => settled.has(id));
    return winner === undefined ? [] : rivals.filter((id) => id !== winner);
  });
  const overruled = new Set<RecordId | null>(losers);
  for (const { id, previous } of linked) if (overruled.has(previous)) overruled.add(id);
  return linked.filter(({ id }) => !overruled.has(id));
};
