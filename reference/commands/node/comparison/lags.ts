/** The lines of `status` about peers that stay behind this node, or ahead of it. */
import type { lagViews } from '#reference/operations/comparison/lags.ts';
import { listed } from '#reference/picture/sentences.ts';

const NAMES_MAX = 4;

/** Formats an age in the largest unit that fits twice: `8 s`, `3 min`, `5 h`. */
export const ageText = (ageMs: number): string => {
  const seconds = Math.floor(ageMs / 1_000);
  if (seconds < 120) return `${seconds} s`;
  return seconds < 7_200 ? `${Math.floor(seconds / 60)} min` : `${Math.floor(seconds / 3_600)} h`;
};

/** One sentence for the peers that are behind, and one for those that are ahead. */
const lagSentences = (lags: ReturnType<typeof lagViews>): readonly string[] =>
  (['peer', 'self'] as const).flatMap((side) => {
    const some = lags.filter(({ behind }) => behind === side);
    if (some.length === 0) return [];
    const peers = [...new Set(some.map(({ peer }) => peer))].sort();
    const names = listed(peers, NAMES_MAX);
    const time = ageText(Math.min(...some.map(({ durationMs }) => durationMs)));
    return side === 'peer'
      ? `${names} still lacked records ${time} after this node had them`
      : `for ${time}, this node has lacked records that ${names} ${peers.length > 1 ? 'claim' : 'claims'} to hold`;
  });

export const lagLines = (lags: ReturnType<typeof lagViews>): readonly string[] =>
  lags.length === 0
    ? []
    : [...lagSentences(lags).map((text) => `behind: ${text}`), 'to see why: npm run node compare'];
