/** 09.3 and 09.4: which entries count. Which of the rivals do is the decision of the learner. */
import { check, type Check } from '#checkpoint';
import type { Entry, Rule } from '../given.ts';
import { functionsOf } from '../parts.ts';
import {
  asHistories,
  countingIn,
  drawHistories,
  ENTRIES,
  HISTORIES,
  inHashes,
  mistaken,
  smallerOf,
  type Counting,
  type History,
} from './counting.ts';
import { afterRival, historyText, linesOf, rivalsIn, signs, untouched } from './histories.ts';
import { CHANGING, judgeReturn } from './returning.ts';
import { nodeBy, priceOf, priceText, referenceNode, type Price } from './price.ts';

const PLACE = { file: 'forks.ts', symbol: 'standing' } as const;

const authorOf = (entries: readonly Entry[], id: string): string =>
  entries.find((entry) => entry.id === id)!.author;

const costCheck: Check = check({
  id: '09.3',
  law: 'A fork costs nobody else an entry',
  points: 12,
  place: PLACE,
  inputs: ({ random }): readonly History[] => [
    ...asHistories(
      [signs('ann#1a'), signs('ann#1b'), signs('ben#1')],
      [signs('ann#1'), signs('ann#2a', 'ann#1'), signs('ann#2b', 'ann#1')],
      [signs('ann#1a'), signs('ann#1b'), signs('ben#1', null, ['ann#1a'])],
      [signs('ann#1a'), signs('ann#1b'), signs('ben#1', null, ['ann#1b'])],
    ),
    ...drawHistories(random),
  ],
  observe: countingIn,
  judge(history, counting) {
    if (typeof counting === 'string') return mistaken(counting, history);
    const { entries } = history;
    const lost = [...untouched(entries)].find((id) => !counting.includes(id));
    if (lost === undefined) return undefined;
    const liars = new Set([...rivalsIn(entries)].map((id) => authorOf(entries, id)));
    const author = authorOf(entries, lost);
    const isOwn = liars.has(author);
    const [fork] = [...rivalsIn(entries)].filter(
      (id) => !isOwn || authorOf(entries, id) === author,
    );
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
      input: entries.map(({ id: each }) => each).join(', '),
      saw: `${lost} does not count`,
      expected: `${lost} counts`,
      because: isOwn
        ? 'others were paid with it, long before anybody signed twice'
        : `the fork is one of ${authorOf(entries, fork ?? lost)}: ${author} could not know of it, or prevent it`,
      trace: linesOf(entries, lost, 'lost'),
    };
    return inHashes(finding, history);
  },
  inputText: ({ entries }) => historyText(entries),
  smaller: smallerOf,
  proves: () =>
    `${HISTORIES} histories of ${ENTRIES} entries, in which others have seen the rivals`,
});

interface Asked extends History {
  /** `standing` is asked again after each entry that comes. */
  readonly isGrowing?: boolean;
  /** Whose price is measured, in place of all this. */
  readonly priced?: 'yours' | 'reference';
}

interface Answered {
  /** One answer about all entries; or one after each entry. */
  readonly countings: readonly Counting[];
  readonly price?: Price;
}

const stopCheck: Check = check({
  id: '09.4',
  law: 'After a fork, nothing more of its author counts',
  points: 14,
  place: PLACE,
  inputs: ({ random }): readonly Asked[] => [
    ...asHistories(
      [signs('ann#1a'), signs('ann#1b'), signs('ann#2', 'ann#1a')],
      [signs('ann#1a'), signs('ann#1b'), signs('ann#2', 'ann#1b')],
    ),
    ...drawHistories(random),
    ...asHistories(...CHANGING).map((each) => ({ ...each, isGrowing: true })),
    { entries: [], priced: 'yours' },
    { entries: [], priced: 'reference' },
  ],
  observe(parts, { priced, isGrowing, ...history }: Asked): Answered {
    if (priced) {
      const own = functionsOf(parts).standing as Rule;
      const price = priceOf(priced === 'yours' ? () => nodeBy(own) : referenceNode);
      return { countings: [[]], price };
    }
    const { entries } = history;
    const lists = isGrowing ? entries.map((_, place) => entries.slice(0, place + 1)) : [entries];
    return { countings: lists.map((each) => countingIn(parts, { ...history, entries: each })) };
  },
  judge(history, { countings }) {
    const mistake = countings.find((each) => typeof each === 'string');
    if (mistake) return mistaken(mistake, history);
    const { entries } = history;
    const all = countings as readonly (readonly string[])[];
    const counting = all.at(-1)!;
    const after = afterRival(entries);
    const late = entries.find(({ id }) => after.has(id) && counting.includes(id));
    if (!late) return judgeReturn(entries, all);
    const { id, author } = late;
    const finding = {
      diagnosis: 'goes-on-after-a-fork',
      headline: `${id} counts, and ${author} had signed a fork before it`,
      input: entries.map(({ id: each }) => each).join(', '),
      saw: `${id} counts`,
      expected: `${id} does not count`,
      because: `it comes after ${after.get(id)!}, and another node may have built on a rival of that entry`,
      trace: linesOf(entries, id, 'counts'),
    };
    return inHashes(finding, history);
  },
  inputText: ({ entries }) => historyText(entries),
  smaller: smallerOf,
  proves(_, answers) {
    const [yours, reference] = answers.flatMap(({ price }) => price ?? []);
    return `${HISTORIES} histories in which both branches go on; ${priceText(yours!, reference!)}`;
  },
});

export const standingChecks: readonly Check[] = [costCheck, stopCheck];
