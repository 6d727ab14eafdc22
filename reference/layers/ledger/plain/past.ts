/**
 * The past of an entry: everything that its author could know, and what follows from it.
 *
 * The links are followed again for each question. A past includes all ancestors of its entries, and so does the set of
 * all entries of a node. That is why one function, `fold`, serves both.
 */
import type { Decision, Ruling } from '#contracts/certificates.ts';
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';
import { coveredBy, withoutOverruled } from './checkpoints.ts';
import { balanceOf, balancesOf, chainTo, linksOf, type Decided, type Entries } from './entries.ts';
import { standing } from './fork-rule.ts';

/** The entries that these links lead to, directly or through other entries. */
export const pastOf = (links: readonly RecordId[], entries: Entries): Entries => {
  const past = new Set(links);
  // The loop also visits what is added to the set while it runs.
  for (const id of past) for (const link of linksOf(entries.get(id)!)) past.add(link);
  return new Map([...entries].filter(([id]) => past.has(id)));
};

/** What follows from a set of entries. */
export interface State {
  readonly entries: Entries;
  /** The entries that no fork excludes. If no author has forked, these are all linked entries. */
  readonly stands: ReadonlySet<RecordId>;
  /** The entries that move balances: they are accepted, and they stand. */
  readonly counting: readonly Decided[];
  /** The entries that a checkpoint of the council covers. No fork can exclude them. */
  readonly settled: ReadonlySet<RecordId>;
  /** The corrections of balances that the council has decided. */
  readonly rulings: readonly Ruling[];
}

/**
 * Computes which of these entries count (`F` in contracts/ledger.ts). Without forks, they are the accepted ones.
 *
 * A past is folded without the decisions of the council, because these reach each node at another time, and a verdict
 * must be the same on all nodes.
 */
export const fold = (entries: Entries, councilDecisions: readonly Decision[] = []): State => {
  const heads = councilDecisions.flatMap((each) => (each.kind === 'checkpoint' ? each.heads : []));
  const rulings = councilDecisions.filter((each) => each.kind === 'ruling');
  const settled = coveredBy(heads, entries);
  const linked = [...entries.values()].filter(({ isLinked }) => isLinked);
  // The council has decided the forks at settled entries. `standing`, the subject of lab 09, decides all others.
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

/** What other authors have paid to this author, as far as it could know. */
export const earnedBefore = ({ topic, author }: ChainPosition, past: State): bigint => {
  const ofOthers = past.counting.filter((each) => each.topic === topic && each.author !== author);
  return balanceOf(ofOthers, author);
};

/**
 * The balance of an author before one of its entries, as far as it could know. Its own payments are taken from the
 * chain that the entry continues, even if a fork excludes them. Otherwise it could spend without limit after a fork.
 */
export const balanceBefore = (position: ChainPosition, past: State): bigint => {
  const own = chainTo(position.previous, past.entries).filter((each) => each.status === 'accepted');
  return earnedBefore(position, past) + balanceOf(own, position.author);
};
