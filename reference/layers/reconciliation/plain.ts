/**
 * The plain version of the reconciliation layer: compares version vectors (clocks), and asks for ranges of sequence
 * numbers.
 *
 * Chains have no gaps, so a clock describes an honest author's records completely: a peer that shows 7 where we have 4
 * holds 5, 6 and 7. Only forks are hidden from clocks, because two branches of equal length have the same counter. The
 * fingerprint, a hash over all tips (the last records of the chains), shows that something differs. Each side then
 * offers the tips of the authors that it knows to have forked, or all its tips if the clocks are equal, and the other
 * side requests those that it lacks.
 *
 * reconciliation.ts adds Bloom filters and a search by ranges of ids.
 */
import type { CreateReconciliation } from '#contracts/reconciliation.ts';
import { createClockPager, fingerprintOf, isAhead, lacking, tipsToOffer } from './clocks.ts';
import { positionsInRanges, withinBytes } from './serving.ts';

export const create: CreateReconciliation = ({ content }) => {
  const clockForDigest = createClockPager();
  return {
    summarise: (knowledge) => ({
      topic: knowledge.topic,
      clock: clockForDigest(knowledge),
      count: knowledge.count,
      fingerprint: fingerprintOf(content, knowledge),
    }),

    compare(knowledge, digest) {
      const behind = lacking(knowledge, digest).length > 0;
      const ahead = isAhead(knowledge, digest);
      const isEqual = digest.fingerprint === fingerprintOf(content, knowledge);
      const offer = isEqual ? [] : tipsToOffer(knowledge, !behind && !ahead);
      return { behind, ahead, offer };
    },

    request: (knowledge, digest) => ({
      topic: knowledge.topic,
      ranges: lacking(knowledge, digest),
    }),

    serve(knowledge, pull, bytesMax, read) {
      const positions = positionsInRanges(knowledge, pull);
      const { records, truncated } = withinBytes(positions, bytesMax, read);
      return { records, truncated };
    },
  };
};
