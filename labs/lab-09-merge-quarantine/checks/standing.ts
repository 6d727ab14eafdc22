/**
 * Checks 09.3 and 09.4 of lab 09 (merge and quarantine) test the fork choice rule `standing`. Entries before a fork and
 * entries of other authors must count (affect the balances), and entries after a fork must not. The learner decides
 * which of the conflicting entries count.
 */
import { check, type Check } from '#checkpoint';
import { withoutLocation, type Located } from '#labs/harness/checks/located.ts';
import { signs, type Entry, type Rule } from '../given.ts';
import { functionsOf } from '../parts.ts';
import {
  asHistories,
  countingIn,
  drawHistories,
  ENTRIES,
  HISTORIES,
  hashed,
  inHashes,
  inputText,
  smallerOf,
  type Counting,
  type History,
} from './counting.ts';
import { FORKS_IN, overlooking } from './forks.ts';
import { afterRival, linesOf, namesText, rivalsIn, untouched } from './histories.ts';
import { CHANGING, drawGrowing, judgeReturn } from './returning.ts';
import { figureOf, goalOf, nodeBy, priceOf, priceText, type Price } from './price.ts';
import { ENTRIES_MAX, LARGE, LONG, SIMILAR_AUTHORS, SMALL_HISTORIES } from './small-histories.ts';

const PLACE = { file: 'forks.ts', symbol: 'standing' } as const;

const authorOf = (entries: readonly Entry[], id: string): string =>
  entries.find((entry) => entry.id === id)!.author;

const BY_HAND = asHistories(...SMALL_HISTORIES);
const BY_HAND_HASHED = asHistories(...SMALL_HISTORIES.slice(-4)).map(hashed);

export const judgeCost = (history: History, counting: Counting): Located | undefined => {
  const { entries } = history;
  const lost = [...untouched(entries)].find((id) => !counting.includes(id));
  if (lost === undefined) return undefined;
  const forkers = new Set([...rivalsIn(entries)].map((id) => authorOf(entries, id)));
  const author = authorOf(entries, lost);
  const isOwn = forkers.has(author);
  const [fork] = [...rivalsIn(entries)].filter((id) => !isOwn || authorOf(entries, id) === author);
  const finding = {
    ...(isOwn
      ? {
          diagnosis: 'earlier-entry-lost',
          headline: `${lost} came before the fork, and does not count`,
        }
      : {
          diagnosis: 'others-lose',
          headline: `${author} has signed no fork, and loses ${lost}`,
        }),
    input: namesText(entries),
    entry: lost,
    saw: `${lost} does not count`,
    expected: `${lost} counts`,
    because: isOwn
      ? 'others were paid with it, before its author equivocated'
      : fork === undefined
        ? 'without a fork there is nothing to decide'
        : `${authorOf(entries, fork)} signed the fork: ${author} could not know of it, or prevent it`,
    trace: linesOf(entries, lost, 'lost'),
  };
  return inHashes(finding, history);
};

const costCheck: Check = check({
  id: '09.3',
  law: 'A fork costs nobody else an entry',
  points: 12,
  place: PLACE,
  uses: [FORKS_IN],
  inputs: ({ random }): readonly History[] => [
    ...asHistories(
      [signs('ann#1a'), signs('ann#1b'), signs('ben#1')],
      [signs('ann#1'), signs('ann#2a', 'ann#1'), signs('ann#2b', 'ann#1')],
      [signs('ann#1a'), signs('ann#1b'), signs('ben#1', null, ['ann#1a'])],
      [signs('ann#1a'), signs('ann#1b'), signs('ben#1', null, ['ann#1b'])],
    ),
    ...drawHistories(random),
    ...BY_HAND,
    ...BY_HAND_HASHED,
  ],
  observe: (parts, history: History, _, load) => countingIn(load?.() ?? parts, history),
  judge: (history, counting) => withoutLocation(judgeCost(history, counting)),
  probes: [
    {
      name: 'similar-authors',
      inputs: () => asHistories(...SIMILAR_AUTHORS),
      text: ({ entries }) =>
        `standing confuses the authors "${entries[0]!.author}" and "${entries.at(-1)!.author}"`,
    },
  ],
  inputText,
  smaller: smallerOf,
  proves: () =>
    `${HISTORIES} histories of ${ENTRIES} entries, in which others depend on conflicting entries`,
});

export interface Asked extends History {
  /** `standing` is asked again after each entry that comes. */
  readonly isGrowing?: boolean;
  /** Whether the cost of the rule is measured instead. The other fields are then ignored. */
  readonly isPriced?: boolean;
}

export interface Answered {
  /** One answer about all entries; or one after each entry. */
  readonly countings: readonly Counting[];
  readonly price?: Price;
}

export const judgeStop = (history: History, { countings }: Answered): Located | undefined => {
  const { entries } = history;
  const counting = countings.at(-1)!;
  const after = afterRival(entries);
  const late = entries.find(({ id }) => after.has(id) && counting.includes(id));
  if (!late) return judgeReturn(entries, countings);
  const { id, author } = late;
  const finding = {
    entry: id,
    diagnosis: 'goes-on-after-a-fork',
    headline: `${id} counts, and ${author} had signed a fork before it`,
    input: namesText(entries),
    saw: `${id} counts`,
    expected: `${id} does not count`,
    because: `previous leads from ${id} to the conflicting entry ${after.get(id)!}, and nothing after such an entry counts`,
    trace: linesOf(entries, id, 'counts'),
  };
  return inHashes(finding, history);
};

/**
 * The length of the long history. It is moderate because speed gives no points: a rule that takes cubic time must pass.
 */
const BRANCH_MAX = 70;

const stopCheck: Check = check({
  id: '09.4',
  law: 'After a fork, nothing more of its author counts',
  points: 14,
  place: PLACE,
  uses: [FORKS_IN],
  inputs: ({ random }): readonly Asked[] => [
    ...asHistories(
      [signs('ann#1a'), signs('ann#1b'), signs('ann#2', 'ann#1a')],
      [signs('ann#1a'), signs('ann#1b'), signs('ann#2', 'ann#1b')],
    ),
    ...drawHistories(random),
    ...asHistories(...CHANGING).map((each) => ({ ...each, isGrowing: true })),
    ...BY_HAND,
    ...BY_HAND_HASHED,
    { entries: LONG[1]!.slice(0, BRANCH_MAX) },
    ...asHistories(...drawGrowing()).map((each) => ({ ...each, isGrowing: true })),
    { entries: [], isPriced: true },
  ],
  observe(parts, history: Asked, _, load = () => parts): Answered {
    const { entries, isPriced, isGrowing } = history;
    if (isPriced) {
      const own = functionsOf(parts).standing as Rule;
      const price = priceOf(() => nodeBy(own));
      return { countings: [[]], price };
    }
    const lists = isGrowing ? entries.map((__, place) => entries.slice(0, place + 1)) : [entries];
    const callOf = (list: readonly Entry[]) => (isGrowing ? `after ${list.at(-1)!.id}` : undefined);
    const node = load();
    // The last answer comes from a fresh copy of the code, because 09.2 already tests for state that earlier calls
    // leave behind.
    const countings = lists.map((each) =>
      countingIn(
        isGrowing && each === lists.at(-1) ? load() : node,
        { ...history, entries: each },
        callOf(each),
      ),
    );
    return { countings };
  },
  causes: ({ input }) => overlooking(input),
  judge: (history, answered) => withoutLocation(judgeStop(history, answered)),
  probes: [
    {
      name: 'long-history',
      inputs: () => asHistories(...LONG, ...LARGE),
      text: () => `standing is wrong or too slow for ${ENTRIES_MAX} entries`,
      judge: (history, answered) =>
        withoutLocation(
          rivalsIn(history.entries).size === 0
            ? judgeCost(history, answered.countings[0]!)
            : judgeStop(history, answered),
        ),
    },
  ],
  inputText,
  smaller: smallerOf,
  proves: (_, answers) =>
    `${HISTORIES} histories in which both branches go on. The cost of your rule: ${priceText(answers.at(-1)!.price!)}`,
  goal: (answers) => goalOf(answers.at(-1)!.price!),
  figure: (answers) => figureOf(answers.at(-1)!.price!),
});

export const standingChecks: readonly Check[] = [costCheck, stopCheck];
