/**
 * The fork choice rule of the ledger in its incremental form, which describes each chain by one number.
 *
 * The rule is `standing` in plain/fork-rule.ts. A record _stands_ if no fork excludes it: a chain stands up to its
 * first fork, and there the child with the smallest id stands. So the records that stand always form a path. For any
 * set of records, one number describes a chain: the row (state.ts) at the end of that path, and whether a fork ended
 * it. This number is the _frontier_ of the chain:
 *
 *      0   the set has no record of the chain
 *     +i   a path without a fork, up to row i
 *     -i   a fork just before row i, which is its smallest child: the path cannot grow any more
 *
 *        1 ── 2 ── 3            {1,2,3}      +3
 *              └── 4 ── 5       {1,2,3,4,5}  -3 if the id of 3 is smaller than that of 4, else -4
 *
 * A larger set can only move the first fork towards the root, or add a smaller child to it. So `join` computes the
 * frontier of a union from two frontiers, without the sets. It is associative, commutative and idempotent, which is why
 * the order and the repetition of deliveries do not matter. test/reference/layers/ledger/plain.test.ts checks that it
 * agrees with `standing`.
 *
 * A _frontier vector_ has one frontier for each chain, like a vector clock. Each record stores the vector of its causal
 * history, at 4 bytes for each chain. Storing all tips of each chain instead would take unbounded memory if an author
 * forks often.
 */
import { leadsTo, commonAncestor, ancestorAt } from './chain.ts';
import type { Frontier, LinkedRow, Rows } from './state.ts';

/** The last row that stands, or ROOT if there is none. */
export const lastStanding = (frontier: Frontier): LinkedRow => Math.abs(frontier);

/** Whether a row stands, given this frontier of its chain. */
export const standsWithin = (rows: Rows, frontier: Frontier, row: LinkedRow): boolean =>
  leadsTo(rows, row, lastStanding(frontier));

/** The frontier of one chain in the union of two sets. This is where the incremental ledger decides a fork. */
export const join = (rows: Rows, one: Frontier, other: Frontier): Frontier => {
  if (one === other || other === 0) return one;
  if (one === 0) return other;
  const left = lastStanding(one);
  const right = lastStanding(other);
  const common = commonAncestor(rows, left, right);
  // One path continues the other. The longer one stands, unless a fork has ended the shorter one.
  if (common === left) return one < 0 ? one : other;
  if (common === right) return other < 0 ? other : one;
  // The paths diverge, so their first rows after `common` conflict. The smaller id wins, and the chain ends there.
  const leftChild = ancestorAt(rows, left, rows.sequences.at(common) + 1);
  const rightChild = ancestorAt(rows, right, rows.sequences.at(common) + 1);
  return -(rows.ids.at(leftChild) < rows.ids.at(rightChild) ? leftChild : rightChild);
};

/** Joins frontier vectors chain by chain, into a new vector. The caller must pass none that is longer than `width`. */
export const joinVectors = (
  rows: Rows,
  vectors: readonly Int32Array[],
  width: number,
): Int32Array => {
  const joined = new Int32Array(width);
  for (const vector of vectors) {
    for (let index = 0; index < vector.length; index += 1) {
      joined[index] = join(rows, joined[index]!, vector[index]!);
    }
  }
  return joined;
};
