/**
 * Finds out from a peer's digest which records the peer has, by reconstructing the peer's tips: the last record of each
 * branch of each author's chain.
 *
 * The version vector (`clock`) of a digest has only counts, and after a fork one count can match several branches. So
 * this node looks up the tips that the counts suggest, and accepts them only if their hash equals the fingerprint of
 * the digest.
 */
import type { Content } from '#contracts/content.ts';
import type { Did } from '#contracts/identifiers.ts';
import { tipsText, type Knowledge, type Tip } from '#contracts/knowledge.ts';
import type { Summary } from '#contracts/reconciliation.ts';

/** The maximum number of branches that are tried. Each costs one hash of all tips. */
const BRANCHES_MAX = 16;

/** Whether the version vector of a digest counts records that this node lacks. */
export const isBehind = (knowledge: Knowledge, digest: Summary): boolean => {
  const clock = knowledge.clock();
  return Object.entries(digest.clock).some(([did, count]) => count > (clock.get(did as Did) ?? 0));
};

/** The tips of the sender of a digest. Undefined if the sender may hold a record that this node lacks. */
export const tipsOfSender = (
  content: Pick<Content, 'hash'>,
  knowledge: Knowledge,
  digest: Summary,
): readonly Tip[] | undefined => {
  if (isBehind(knowledge, digest)) return undefined;
  const fits = (tips: readonly Tip[]): boolean =>
    content.hash(tipsText(tips)) === digest.fingerprint;
  const own = knowledge.tips();
  if (fits(own)) return own;

  const forked = new Set(knowledge.forked());
  const tips = (Object.keys(digest.clock) as Did[]).sort().flatMap((author): Tip[] => {
    const sequence = digest.clock[author]!;
    const shorter = forked.has(author)
      ? own.filter((tip) => tip.author === author && tip.sequence < sequence)
      : [];
    const ids = knowledge.run(author, sequence, sequence).toSorted();
    return [...shorter, ...ids.map((id) => ({ author, sequence, id }))];
  });
  if (fits(tips)) return tips;

  // The sender may know only one branch of a fork.
  return tips
    .filter(({ author }) => forked.has(author))
    .slice(0, BRANCHES_MAX)
    .map((branch) => tips.filter((tip) => tip === branch || tip.author !== branch.author))
    .find(fits);
};
