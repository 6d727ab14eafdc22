/**
 * Makes the queries and responses of the search by ranges of ids, which ranges.ts describes. Reconciliation uses this
 * search for sets that are too large for a Bloom filter.
 */
import type { Content } from '#contracts/content.ts';
import type { Knowledge } from '#contracts/knowledge.ts';
import type { RangeClaims } from '#contracts/messages.ts';
import type { Pull, Served } from '#contracts/reconciliation.ts';
import { createIdTree } from './id-tree.ts';
import {
  claimsAt,
  differingIn,
  firstClaims,
  leafClaims,
  refusalOf,
  unlistedIn,
  type Index,
} from './ranges.ts';
import { nextCursor, parseCursor, positionsOfIds, type CausalPosition } from './serving.ts';

/** Returns the index of ids that the log maintains. For a log without one, each call builds a new index. */
const indexOf = (content: Content, knowledge: Knowledge): Index => {
  if (knowledge.index) return knowledge.index;
  const index = createIdTree(content);
  for (const id of knowledge.ordered()) index.add(id);
  return index;
};

/** The first query to a peer whose digest counts `peerCount` records. */
export const firstRangeQuery = (
  content: Content,
  knowledge: Knowledge,
  peerCount: number,
  salt: string,
): Pull => ({
  topic: knowledge.topic,
  ranges: [],
  claims: firstClaims(knowledge, indexOf(content, knowledge), peerCount, salt),
});

/**
 * The next query: it descends into the ranges that differ, or asks for the next page of records. Returns undefined if
 * the search is over.
 */
export const nextRangeQuery = (
  content: Content,
  knowledge: Knowledge,
  pull: Pull,
  response: Pick<Served, 'truncated' | 'cursor' | 'differing'>,
  salt: string,
): Pull | undefined => {
  const { topic, claims } = pull;
  if (!claims) return undefined;
  const index = indexOf(content, knowledge);
  const asked = new Set(Object.keys(claims.branches));
  const differing = response.differing?.filter((prefix) => asked.has(prefix.slice(0, -1))) ?? [];
  if (differing.length > 0) {
    return { topic, ranges: [], claims: claimsAt(knowledge, index, differing, salt) };
  }
  const leaves = Object.keys(claims.leaves);
  const cursor = nextCursor(pull, response);
  if (cursor === undefined || leaves.length === 0) return undefined;
  const rest = leafClaims(knowledge, index, leaves, salt, parseCursor(cursor));
  return { topic, ranges: [], claims: rest, cursor };
};

/**
 * Answers a query. If the query has hashes, the answer names the ranges that differ. If it has lists of ids, the answer
 * has the records that are not listed.
 */
export const serveRangeQuery = (
  content: Content,
  knowledge: Knowledge,
  claims: RangeClaims,
  after: CausalPosition | undefined,
  send: (positions: Iterable<CausalPosition>) => Served,
): Served => {
  const nothing = { records: [], truncated: false };
  if (refusalOf(claims) !== undefined) return nothing;
  const index = indexOf(content, knowledge);
  if (Object.keys(claims.branches).length > 0) {
    return { ...nothing, differing: differingIn(index, claims) };
  }
  return send(positionsOfIds(knowledge, [...unlistedIn(index, claims)], after));
};
