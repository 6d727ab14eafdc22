/**
 * Drafts the next entry of a simulated gossip node. The draft is computed from the entries that the node has delivered,
 * without asking the node.
 */
import type { Did } from '#contracts/identifiers.ts';
import type { EntryLine, SignedRecord } from '#contracts/records.ts';
import { paying } from './books.ts';
import type { EntryDraft } from './entries.ts';

interface Author {
  readonly did: Did;
  readonly delivered: readonly SignedRecord[];
}

/**
 * Returns the next entry of the author's chain. Its parents are up to 16 entries of other authors that no delivered
 * entry refers to.
 */
export const nextEntryOf = (
  { did, delivered }: Author,
  lines: readonly EntryLine[] = [],
): EntryDraft => {
  const last = delivered.findLast(({ author }) => author === did);
  const cited = new Set(delivered.flatMap(({ previous, parents }) => [previous, ...parents]));
  const heads = delivered.filter(({ id, author }) => author !== did && !cited.has(id));
  return {
    sequence: (last?.sequence ?? 0) + 1,
    previous: last?.id ?? null,
    parents: [...new Set(heads.map(({ id }) => id))].slice(0, 16),
    lines,
  };
};

/** Returns a fork: an entry that conflicts with the author's last one, and pays `to`. */
export const forkOfLast = ({ did, delivered }: Author, to: Did): EntryDraft => {
  const last = delivered.findLast(({ author }) => author === did);
  const { sequence = 1, previous = null, parents = [] } = last ?? {};
  const owed = last && 'accounts' in last.body ? last.body.accounts[0]?.debit : undefined;
  return { sequence, previous, parents, lines: paying(did, to, Number(owed ?? 1)), memo: 'fork' };
};
