/**
 * The state of one node at a moment of a recorded run, and functions that update its entries: a row of numbers for each
 * author.
 */
import type { Card, Claimed, Entry, Replica } from './recording.ts';

/** Entries of one author: the numbers `from` to `upTo` without a gap, and those `beyond` the first gap. */
export interface HeldRange {
  readonly author: string;
  /** This is 1, unless the topic forgets old entries. */
  readonly from: number;
  readonly upTo: number;
  readonly beyond: readonly Entry[];
}

/** A node after a moment. It is never changed: moments share it while nothing happens to the node. */
export interface NodeState {
  readonly name: string;
  /** Whether the node is running. It is false between a stop and the next start. */
  readonly runs: boolean;
  /** The nodes with which this node cannot exchange messages at this moment. */
  readonly cutFrom: readonly string[];
  readonly rows: readonly HeldRange[];
  /** Entries that arrived and wait for others. */
  readonly waiting: readonly Entry[];
  /** Entries that arrived and that the node neither holds nor lets wait. */
  readonly dropped: readonly Entry[];
  /** The state that the node reported last. It includes balances if the node keeps a ledger. */
  readonly claimed?: Claimed;
  /** A server of a replicated log has this in place of rows. */
  readonly replica?: Replica;
  /** A node of any other protocol has this in place of rows. */
  readonly card?: Card;
}

/** The author and the number in a name; a forked entry such as `ann#3b` has the number 0. */
export const partsOf = (entry: Entry): { readonly author: string; readonly number: number } => {
  const at = entry.lastIndexOf('#');
  const number = Number(entry.slice(at + 1));
  return { author: entry.slice(0, Math.max(at, 0)), number: Number.isInteger(number) ? number : 0 };
};

export const holds = ({ rows }: Pick<NodeState, 'rows'>, entry: Entry): boolean => {
  const { author, number } = partsOf(entry);
  const row = rows.find((each) => each.author === author);
  if (row === undefined) return false;
  return (number >= row.from && number <= row.upTo) || row.beyond.includes(entry);
};

/** Rows with one more entry. */
export const withEntry = (rows: readonly HeldRange[], entry: Entry): readonly HeldRange[] => {
  if (holds({ rows }, entry)) return rows;
  const { author, number } = partsOf(entry);
  const at = rows.findIndex((each) => each.author === author);
  const row = rows[at] ?? { author, from: 1, upTo: 0, beyond: [] };
  const more =
    number === row.upTo + 1
      ? joined({ ...row, upTo: number })
      : { ...row, beyond: [...row.beyond, entry] };
  return at < 0 ? [...rows, more] : rows.with(at, more);
};

/** The rows after a topic has forgotten an entry. Forgetting the oldest entry of a row leaves no gap. */
export const afterForgetting = (rows: readonly HeldRange[], entry: Entry): readonly HeldRange[] => {
  const { author, number } = partsOf(entry);
  const isOldest = (row: HeldRange): boolean =>
    row.author === author && row.from === number && number <= row.upTo;
  if (!rows.some(isOldest)) return withoutEntry(rows, entry);
  return rows.map((row) => (isOldest(row) ? { ...row, from: number + 1 } : row));
};

/** Rows with a gap in place of this entry. */
export const withoutEntry = (rows: readonly HeldRange[], entry: Entry): readonly HeldRange[] => {
  const { author, number } = partsOf(entry);
  return rows.map((row) => {
    if (row.author !== author) return row;
    if (number < row.from || number > row.upTo) {
      return { ...row, beyond: row.beyond.filter((each) => each !== entry) };
    }
    const after = Array.from(
      { length: row.upTo - number },
      (_, index) => `${author}#${number + 1 + index}`,
    );
    return { ...row, upTo: number - 1, beyond: [...after, ...row.beyond] };
  });
};

/** Extends `upTo` over those entries of `beyond` that follow it without a gap. */
const joined = (row: HeldRange): HeldRange => {
  if (row.beyond.length === 0) return row;
  let { upTo } = row;
  while (row.beyond.includes(`${row.author}#${upTo + 1}`)) upTo++;
  const isBeyond = (entry: Entry): boolean => {
    const { number } = partsOf(entry);
    return number === 0 || number > upTo;
  };
  return { ...row, upTo, beyond: row.beyond.filter(isBeyond) };
};
