/**
 * The set reconciliation layer: finds the records that one of two nodes lacks, and sends few bytes to do so. A _clock_
 * here is a version vector.
 *
 *   the clocks differ               pull ranges of sequences: exact, and 60 bytes for each author
 *   the clocks are equal, but       up to 8 192 records: send a Bloom filter, and get the records that are not in it
 *   the fingerprints differ         with more records: compare hashes of ranges of ids, from the largest range down
 *
 * Clocks do not show forks, because two branches of equal length have the same counter. In a busy topic the clocks may
 * never be equal, so some digests carry a filter anyway. The receiver then offers the ids that the sender lacks.
 *
 * A false positive hides a record. Every filter has a new salt, so the next filter most likely shows that record.
 *
 *   clocks.ts        compares clocks, and computes the fingerprint
 *   filter.ts        the Bloom filter; salted.ts has its hash function
 *   serving.ts       the order of a response, its byte budget and its cursor
 *   range-search.ts  the search in large sets, built on ranges.ts and id-tree.ts
 *   plain.ts         a complete, short version of this layer that uses clocks alone
 */
import type { RecordId } from '#contracts/identifiers.ts';
import type { Knowledge } from '#contracts/knowledge.ts';
import { BATCH_MAX, type Filter } from '#contracts/messages.ts';
import type {
  Audience,
  Comparison,
  CreateReconciliation,
  Pull,
  Served,
  Summary,
} from '#contracts/reconciliation.ts';
import {
  counterOf,
  createClockPager,
  fingerprintOf,
  isAhead,
  lacking,
  tipsToOffer,
} from './clocks.ts';
import { fill, FILTER_IDS_MAX, openFilter, type BloomFilter } from './filter.ts';
import { createIdTree } from './id-tree.ts';
import { firstRangeQuery, nextRangeQuery, serveRangeQuery } from './range-search.ts';
import { refusalOf } from './ranges.ts';
import {
  afterCursor,
  byCausalOrder,
  positionsInRanges,
  positionIn,
  nextCursor,
  parseCursor,
  withinBytes,
  type CausalPosition,
} from './serving.ts';

/**
 * Among digests to peers whose records differ from ours, one in this many carries a filter, even if the clocks explain
 * the difference.
 */
const FILTER_EVERY = 8;
/** A node with more records does not test them against a peer's filter, because that takes too long. */
const SCANNED_MAX = 2 * FILTER_IDS_MAX;

/**
 * The records that the sender of a digest lacks although its clock covers them: they are not in its filter. Returns the
 * first `BATCH_MAX` ids, in causal order.
 */
const lackedBySender = (
  knowledge: Knowledge,
  digest: Summary,
  filter: BloomFilter,
): readonly RecordId[] => {
  const lacked: RecordId[] = [];
  for (const [author, held] of knowledge.clock()) {
    const claimed = Math.min(held, counterOf(digest, author));
    if (claimed === 0) continue;
    for (const id of knowledge.run(author, 1, claimed)) if (!filter.has(id)) lacked.push(id);
  }
  const positions = lacked.map(positionIn(knowledge)).sort(byCausalOrder);
  return positions.slice(0, BATCH_MAX).map(({ id }) => id);
};

/**
 * The records that the owner of a filter lacks, in causal order. A node that lacks a record also lacks all its
 * descendants. If the filter has such a descendant, that is a false positive, and the descendant is sent anyway
 * (Kleppmann and Howard, "Byzantine Eventual Consistency", 2020).
 */
export function* lackedByOwner(
  knowledge: Pick<Knowledge, 'ordered' | 'depth' | 'links'>,
  filter: BloomFilter,
): Generator<CausalPosition> {
  const lacked = new Set<RecordId>();
  const hasLackedLink = (id: RecordId): boolean =>
    knowledge.links?.(id).some((link) => lacked.has(link)) ?? false;
  for (const id of knowledge.ordered()) {
    if (filter.has(id) && !hasLackedLink(id)) continue;
    lacked.add(id);
    yield { id, depth: knowledge.depth(id) };
  }
}

/** The reference implementation of layer 8. */
export const create: CreateReconciliation = ({ content }) => {
  const clockForDigest = createClockPager();
  /** How many digests went to a peer whose records differ from ours. */
  let differences = 0;

  const isEqual = (knowledge: Knowledge, { fingerprint }: Summary): boolean =>
    fingerprint === fingerprintOf(content, knowledge);

  /** Compares our records with a digest. A difference is `hidden` if the fingerprints differ but the clocks do not. */
  const differenceTo = (knowledge: Knowledge, digest: Summary) => {
    const behind = lacking(knowledge, digest).length > 0;
    const ahead = isAhead(knowledge, digest);
    const differs = !isEqual(knowledge, digest);
    return { behind, ahead, differs, hidden: differs && !behind && !ahead };
  };

  /** The filter for a digest, if the peer's last digest differs from ours and a fork may be the reason. */
  const filterFor = (knowledge: Knowledge, audience: Audience | undefined): Filter | undefined => {
    const count = knowledge.count;
    if (!audience?.claim || count === 0 || count > FILTER_IDS_MAX) return undefined;
    const { differs, hidden } = differenceTo(knowledge, audience.claim);
    if (!differs) return undefined;
    const isDue = ++differences % FILTER_EVERY === 0;
    if (!hidden && !isDue && knowledge.forked().length === 0) return undefined;
    return fill(knowledge.ordered(), audience.salt);
  };

  return {
    summarise(knowledge, audience) {
      const filter = filterFor(knowledge, audience);
      return {
        topic: knowledge.topic,
        clock: clockForDigest(knowledge),
        count: knowledge.count,
        fingerprint: fingerprintOf(content, knowledge),
        ...(filter && { filter }),
      };
    },

    compare(knowledge, digest): Comparison {
      const { behind, ahead, differs, hidden } = differenceTo(knowledge, digest);
      if (!differs) return { behind, ahead, hidden, offer: [] };
      const tips = tipsToOffer(knowledge, hidden);
      if (!digest.filter || knowledge.count > SCANNED_MAX) {
        return { behind, ahead, hidden, offer: tips };
      }
      const filter = openFilter(digest.filter);
      if (!filter.ok) return { behind, ahead, hidden, offer: tips, refused: filter.reason };
      return { behind, ahead, hidden, offer: lackedBySender(knowledge, digest, filter.value) };
    },

    request(knowledge, digest, salt): Pull {
      const { topic } = knowledge;
      const ranges = lacking(knowledge, digest);
      if (ranges.length > 0 || salt === undefined || isEqual(knowledge, digest)) {
        return { topic, ranges };
      }
      if (Math.max(knowledge.count, digest.count) <= FILTER_IDS_MAX) {
        return { topic, ranges, filter: fill(knowledge.ordered(), salt) };
      }
      return firstRangeQuery(content, knowledge, digest.count, salt);
    },

    next(knowledge, pull, response, salt) {
      if (!pull.filter) return nextRangeQuery(content, knowledge, pull, response, salt);
      const cursor = nextCursor(pull, response);
      if (cursor === undefined) return undefined;
      return { topic: pull.topic, ranges: [], filter: fill(knowledge.ordered(), salt), cursor };
    },

    serve(knowledge, pull, bytesMax, read) {
      const after = parseCursor(pull.cursor);
      const send = (positions: Iterable<CausalPosition>): Served =>
        withinBytes(positions, bytesMax, read);
      if (pull.claims) return serveRangeQuery(content, knowledge, pull.claims, after, send);
      if (!pull.filter) return send(afterCursor(after, positionsInRanges(knowledge, pull)));
      const filter = openFilter(pull.filter);
      if (!filter.ok || knowledge.count > SCANNED_MAX) return { records: [], truncated: false };
      return send(afterCursor(after, lackedByOwner(knowledge, filter.value)));
    },

    refusal({ filter, claims }) {
      const opened = filter && openFilter(filter);
      if (opened && !opened.ok) return opened.reason;
      return claims && refusalOf(claims);
    },

    index: () => createIdTree(content),
  };
};
