/**
 * Compares our version vector (`clock` in the code) with the one in a peer's digest. Also computes the fingerprint,
 * which shows differences that clocks do not.
 *
 * A peer's clock is unverified, so it is only a reason to send a request. A false clock costs us one empty response.
 */
import type { Content } from '#contracts/content.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import { tipsText, type Knowledge, type Tip } from '#contracts/knowledge.ts';
import { CLOCK_COMPONENTS_MAX, type SequenceRange } from '#contracts/messages.ts';
import type { Summary } from '#contracts/reconciliation.ts';
import { isPartial } from '#reference/layers/shared/partial-digest.ts';

/** Bounds on the ranges of one request, so that a false counter of 2^53 costs nothing. */
const RANGES_MAX = 256;
const RANGE_SPAN_MAX = 100_000;

/** The cached fingerprint of each list of tips. A log that has not changed returns the same list object again. */
const fingerprints = new WeakMap<readonly Tip[], string>();

/** The fingerprint of a log: SHA-256 over its sorted tips (the last records of each author's chain). */
export const fingerprintOf = (content: Content, knowledge: Knowledge): string => {
  const tips = knowledge.tips();
  return fingerprints.getOrInsertComputed(tips, () => content.hash(tipsText(tips)));
};

/** An author's counter in the clock of a digest. */
export const counterOf = (digest: Summary, author: Did): number =>
  Object.hasOwn(digest.clock, author) ? digest.clock[author]! : 0;

/** Cuts the number and the length of ranges to the limits of one request. */
export const askable = (runs: readonly SequenceRange[]): SequenceRange[] =>
  runs.slice(0, RANGES_MAX).map(({ author, from, to }) => {
    return { author, from, to: Math.min(to, from + RANGE_SPAN_MAX - 1) };
  });

/** The ranges of sequence numbers that a digest covers and we do not hold, cut to the limits of one request. */
export const lacking = (knowledge: Knowledge, digest: Summary): SequenceRange[] => {
  const clock = knowledge.clock();
  const ranges: SequenceRange[] = [];
  for (const [name, claimed] of Object.entries(digest.clock)) {
    const author = name as Did; // The message schema has checked the keys.
    const held = clock.get(author) ?? 0;
    if (claimed > held) ranges.push({ author, from: held + 1, to: claimed });
  }
  return askable(ranges);
};

/** Whether one of our counters is larger than that of a digest. */
export const isAhead = (knowledge: Knowledge, digest: Summary): boolean => {
  const absent = isPartial(digest) ? Infinity : 0;
  return [...knowledge.clock()].some(
    ([author, held]) =>
      held > (Object.hasOwn(digest.clock, author) ? digest.clock[author]! : absent),
  );
};

/**
 * The tips to offer if the fingerprints differ: those of forked authors, or all if the clocks are equal (`isHidden`).
 */
export const tipsToOffer = (knowledge: Knowledge, isHidden: boolean): RecordId[] => {
  const forked = new Set(knowledge.forked());
  return knowledge
    .tips()
    .filter(({ author }) => isHidden || forked.has(author))
    .map(({ id }) => id);
};

/**
 * Makes a function that returns the clock for a digest. If the clock has too many authors for one digest, each call
 * returns the next page of them.
 */
export const createClockPager = () => {
  let pages = 0;
  return (knowledge: Knowledge): Summary['clock'] => {
    const components = [...knowledge.clock()];
    if (components.length <= CLOCK_COMPONENTS_MAX) return Object.fromEntries(components);
    const start = (pages++ * CLOCK_COMPONENTS_MAX) % components.length;
    const around = [...components, ...components];
    return Object.fromEntries(around.slice(start, start + CLOCK_COMPONENTS_MAX));
  };
};
