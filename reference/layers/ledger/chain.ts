/**
 * The chain of one author in the incremental ledger, stored as a tree of branches. A record is identified by its row
 * (state.ts).
 *
 * The chain of an honest author is one branch, the trunk: an array in which the sequence is the index. If an author
 * signs a second child of a record, a side branch begins there. The two basic queries, `ancestorAt` and
 * `commonAncestor`, take one step for each branch that they cross, so they take constant time for an honest author.
 *
 * Following `previous` step by step would take time in proportion to the length of the chain. Skip pointers would cost
 * memory in every record, also in chains without a fork.
 */
import type { Did, Topic } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { StoredEntry } from './stored-entry.ts';
import { ROOT, type Branch, type Chain, type LinkedRow, type Rows } from './state.ts';

/** Makes a chain without records. `index` is its index in every frontier vector. */
export const createChain = (index: number, topic: Topic, author: Did): Chain => {
  // The trunk and its chain refer to each other, so one reference is set afterwards.
  const trunk = {
    chain: undefined as unknown as Chain,
    from: 0,
    fork: ROOT,
    parent: null,
    rows: [ROOT],
  };
  trunk.chain = {
    index,
    topic,
    author,
    trunk,
    sides: new Map(),
    forks: new Set(),
    frontier: 0,
    standingRows: undefined,
    settled: ROOT,
  };
  return trunk.chain;
};

/** Whether a record correctly continues its author's chain after `previous`, or correctly begins the chain. */
export const isLinked = (record: SignedRecord, previous: StoredEntry | undefined): boolean => {
  if (record.previous === null) return record.sequence === 1;
  return (
    previous?.chain?.author === record.author &&
    previous.chain.topic === record.topic &&
    previous.sequence + 1 === record.sequence
  );
};

/** The row with this sequence on the path that ends in `row`. The caller must not pass a sequence beyond `row`. */
export const ancestorAt = (rows: Rows, row: LinkedRow, sequence: number): LinkedRow => {
  if (sequence === 0) return ROOT;
  let branch = rows.branches[row]!;
  // The trunk starts at 0, so a branch that starts later has a parent.
  while (sequence < branch.from) branch = branch.parent!;
  return branch.rows[sequence - branch.from]!;
};

/** The lowest common ancestor of two rows of one chain: the last row that both paths share, or ROOT. */
export const commonAncestor = (rows: Rows, one: LinkedRow, other: LinkedRow): LinkedRow => {
  let left = one;
  let right = other;
  while (left !== ROOT && right !== ROOT && rows.branches[left] !== rows.branches[right]) {
    // The branch that starts later cannot contain the common ancestor, so go to the row that it forks from.
    const [ofLeft, ofRight] = [rows.branches[left]!, rows.branches[right]!];
    if (ofLeft.from >= ofRight.from) left = ofLeft.fork;
    else right = ofRight.fork;
  }
  return rows.sequences.at(left) <= rows.sequences.at(right) ? left : right;
};

/** Whether `row` is on the path that ends in `end`. That includes `end` itself. */
export const leadsTo = (rows: Rows, row: LinkedRow, end: LinkedRow): boolean => {
  const sequence = rows.sequences.at(row);
  return sequence <= rows.sequences.at(end) && ancestorAt(rows, end, sequence) === row;
};

/**
 * The rows from `end` back to `before`, without `before`. As `before`, the caller must pass ROOT or a row on the path
 * to `end`.
 */
export const pathTo = (rows: Rows, end: LinkedRow, before: LinkedRow = ROOT): LinkedRow[] => {
  const path: LinkedRow[] = [];
  for (let row = end; row !== before; row = rows.previous.at(row)) path.push(row);
  return path;
};

/** Every branch of a chain, the trunk first. */
export const branchesOf = ({ trunk, sides }: Chain): Branch[] => [
  trunk,
  ...[...sides.values()].flat(),
];

/** The tips of a chain: the rows without a child. ROOT is never a tip. */
export const tipsOf = (chain: Chain): LinkedRow[] =>
  branchesOf(chain)
    .map((branch) => branch.rows.at(-1)!)
    .filter((row) => row !== ROOT && !chain.sides.has(row));

/** The rows whose `previous` is this row. */
export const childrenOf = (rows: Rows, chain: Chain, row: LinkedRow): LinkedRow[] => {
  const branch = rows.branches[row] ?? chain.trunk;
  const next = rows.sequences.at(row) + 1 - branch.from;
  const sides = chain.sides.get(row) ?? [];
  return [...branch.rows.slice(next, next + 1), ...sides.map((side) => side.rows[0]!)];
};

/** Adds a child to `previous` and returns its branch. A first child extends the branch; others begin a new one. */
export const append = (rows: Rows, chain: Chain, previous: LinkedRow, row: LinkedRow): Branch => {
  const parent = rows.branches[previous] ?? chain.trunk;
  if (parent.rows.at(-1) === previous && !chain.sides.has(previous)) {
    parent.rows.push(row);
    return parent;
  }
  const branch = {
    chain,
    from: rows.sequences.at(previous) + 1,
    fork: previous,
    parent,
    rows: [row],
  };
  chain.sides.set(previous, [...(chain.sides.get(previous) ?? []), branch]);
  chain.forks.add(previous);
  return branch;
};

/** Removes a row. Throws if the row has children. */
export const removeLeaf = (rows: Rows, chain: Chain, row: LinkedRow): void => {
  if (childrenOf(rows, chain, row).length > 0) {
    throw new Error(`ledger: ${rows.ids.at(row)} carries others`);
  }
  const previous = rows.previous.at(row);
  rows.branches[row]!.rows.pop();
  const sides = chain.sides.get(previous)?.filter((side) => side.rows.length > 0) ?? [];
  if (sides.length > 0) chain.sides.set(previous, sides);
  else chain.sides.delete(previous);
  if (childrenOf(rows, chain, previous).length < 2) chain.forks.delete(previous);
};

/** A row and all its descendants, each after its parent. */
export const withDescendants = (rows: Rows, chain: Chain, row: LinkedRow): LinkedRow[] => {
  const subtree = [row];
  for (const each of subtree) subtree.push(...childrenOf(rows, chain, each));
  return subtree;
};
