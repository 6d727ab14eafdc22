/**
 * The fork choice rule of the ledger: decides which entries count after an author has signed two entries with the same
 * `previous`. An entry _stands_ if no fork excludes it.
 *
 *     1 ── 2 ── 3a ── 4      1 and 2 stand, because they come before the fork.
 *           └── 3b           Of 3a and 3b, the one with the smaller id stands. 4 does not stand in either case.
 *
 * The answer depends on the set of entries and not on their order, so nodes with the same entries agree without a vote.
 * An entry that stands counts if its verdict is `accepted`.
 *
 * The plain ledger applies this function to the causal history of each entry, and to all entries (past.ts). The
 * incremental ledger gets the same answer from one number for each chain (`join` in ledger/frontier.ts).
 */
import type { RecordId } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';

/** Each fork as the sorted ids of its conflicting entries: those with the same topic, author and `previous`. */
export const forksIn = (entries: readonly SignedRecord[]): readonly (readonly RecordId[])[] => {
  const families = Map.groupBy(
    entries,
    ({ topic, author, previous }) => `${topic} ${author} ${previous}`,
  );
  return [...families.values()]
    .filter((family) => family.length > 1)
    .map((family) => family.map(({ id }) => id).sort());
};

/**
 * The ids of the entries that stand: those before their author's first fork, and the conflicting entry with the
 * smallest id at that fork. The caller must include the `previous` of each entry in the list.
 */
export const standing = (entries: readonly SignedRecord[]): ReadonlySet<RecordId> => {
  const forks = forksIn(entries);
  const rivals = new Set(forks.flat());
  const winners = new Set(forks.map(([smallest]) => smallest));
  const previousOf = new Map(entries.map(({ id, previous }) => [id, previous]));
  const isAfterFork = ({ previous }: SignedRecord): boolean => {
    let id = previous;
    while (id !== null && !rivals.has(id)) id = previousOf.get(id)!;
    return id !== null;
  };
  const stands = (entry: SignedRecord): boolean =>
    !isAfterFork(entry) && (winners.has(entry.id) || !rivals.has(entry.id));
  return new Set(entries.filter(stands).map(({ id }) => id));
};
