/**
 * Finds the causal history (`past`) of an entry in the plain ledger: all entries that its author could know. It also
 * computes which entries of such a set count, and their balances.
 *
 * The links are followed again for each query. A causal history includes all ancestors of its entries, and so does the
 * set of all entries of a node. That is why one function, `fold`, works for both.
 */
import type { Decision, Ruling } from '#contracts/certificates.ts';
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { coveredBy, withoutOverruled } from './checkpoints.ts';
import { balanceOf, balancesOf, chainTo, linksOf, type Decided, type Entries } from './entries.ts';
import { standing } from './fork-rule.ts';

/**
 * The entries that these links lead to, directly or indirectly. The caller must pass only ids that are in `entries`.
 */
export const pastOf = (links: readonly RecordId[], entries: Entries): Entries => {
  const past = new Set(links);
  // The loop also visits what is added to the set while it runs.
  for (const id of past) for (const link of linksOf(entries.get(id)!)) past.add(link);
  return new Map([...entries].filter(([id]) => past.has(id)));
};

/** The state that `fold` computes from a set of entries. */
export interface State {
  readonly entries: Entries;
  /** The entries that no fork excludes. If no author has forked, these are all entries with `isLinked`. */
  readonly stands: ReadonlySet<RecordId>;
  /** The entries that change balances: they are accepted, and no fork excludes them. */
  readonly counting: readonly Decided[];
  /**
   * The entries that a checkpoint of the stewards (the members who make final decisions) covers. No fork can exclude
   * these entries.
   */
  readonly settled: ReadonlySet<RecordId>;
  /** The corrections of balances that the stewards have decided. */
  readonly rulings: readonly Ruling[];
}

/**
 * Computes which of these entries count (`F` in contracts/ledger.ts). Without forks, they are the accepted ones.
 *
 * To compute a verdict, the caller must not pass `councilDecisions`. These decisions of the stewards reach each node at
 * a different time, and a verdict must be the same on all nodes.
 */
export const fold = (entries: Entries, councilDecisions: readonly Decision[] = []): State => {
  const heads = councilDecisions.flatMap((each) => (each.kind === 'checkpoint' ? each.heads : []));
  const rulings = councilDecisions.filter((each) => each.kind === 'ruling');
  const settled = coveredBy(heads, entries);
  const linked = [...entries.values()].filter(({ isLinked }) => isLinked);
  // The stewards have decided the forks at settled entries. `standing`, the rule of lab 09, decides all others.
  const stands = standing(withoutOverruled(linked, settled));
  const counting = linked.filter(({ id, status }) => status === 'accepted' && stands.has(id));
  return { entries, stands, counting, settled, rulings };
};

/** The balances in one topic. Each currency has a topic of its own. */
export const balancesIn = ({ counting, rulings }: State, topic: Topic): ReadonlyMap<Did, bigint> =>
  balancesOf(
    counting.filter((entry) => entry.topic === topic),
    rulings.filter((ruling) => ruling.topic === topic),
  );

/** Where an entry is in its author's chain. The entry does not have to exist. */
export type ChainPosition = Pick<SignedRecord, 'topic' | 'author' | 'previous' | 'sequence'>;

/** The total that other authors have paid to this author in the causal history `past`. */
export const earnedBefore = ({ topic, author }: ChainPosition, past: State): bigint => {
  const ofOthers = past.counting.filter((each) => each.topic === topic && each.author !== author);
  return balanceOf(ofOthers, author);
};

/**
 * The balance of an author before one of its entries, computed from the causal history `past`. The author's own
 * payments are taken from the chain that the entry continues, even if a fork excludes them. Otherwise the author could
 * spend without limit after a fork.
 */
export const balanceBefore = (position: ChainPosition, past: State): bigint => {
  const own = chainTo(position.previous, past.entries).filter((each) => each.status === 'accepted');
  return earnedBefore(position, past) + balanceOf(own, position.author);
};
