/**
 * The part of check 09.4 in lab 09 (merge and quarantine) that tests that an entry which has stopped counting
 * (affecting the balances) never counts again. In its histories, the branches of a fork take turns at looking like the
 * winner.
 */
import type { Located } from '#labs/harness/checks/located.ts';
import { createRandom } from '#reference/sim/random.ts';
import { signs, type Entry } from '../given.ts';
import { drawHistory, entryText, namesText, ordersOf, renamed } from './histories.ts';
import { FORK, WIDE } from './small-histories.ts';

/**
 * Branch b leads, then a, then b again: in the first history by length, and in the second by the number of authors who
 * depend on it.
 */
const IN_TURNS: readonly (readonly Entry[])[] = [
  [
    ...FORK,
    signs('ann#2', 'ann#1b'),
    signs('ann#3', 'ann#1a'),
    signs('ann#4', 'ann#3'),
    signs('ann#5', 'ann#2'),
    signs('ann#6', 'ann#5'),
  ],
  [
    ...FORK,
    signs('ben#1', null, ['ann#1b']),
    signs('cleo#1', null, ['ann#1a']),
    signs('dora#1', null, ['ann#1a']),
    signs('emil#1', null, ['ann#1b']),
    signs('fay#1', null, ['ann#1b']),
  ],
];

const MIRROR: { readonly [id: string]: string } = { 'ann#1a': 'ann#1b', 'ann#1b': 'ann#1a' };

/**
 * The histories of `IN_TURNS`, the same with the branches exchanged, and forks that get more branches and further
 * forks.
 */
export const CHANGING: readonly (readonly Entry[])[] = [
  ...IN_TURNS,
  ...IN_TURNS.map((entries) => entries.map((entry) => renamed(entry, (id) => MIRROR[id] ?? id))),
  ...ordersOf(WIDE.slice(0, 4)),
  WIDE.slice(0, 8),
  ...FORK.map(({ id }) => [
    ...FORK,
    signs('ann#2a', id),
    signs('ann#2b', id),
    signs('ben#1a'),
    signs('ben#1b'),
  ]),
];

/** Longer histories, the same for every seed: two mixed ones, and a fork that gets 50 branches in random order. */
export const drawGrowing = (): readonly (readonly Entry[])[] => {
  const random = createRandom('growing');
  const rivals = Array.from({ length: 50 }, (_, index) => signs(`ann#1-${index + 10}a`));
  return [drawHistory(random, 20), drawHistory(random, 20), random.shuffle(rivals)];
};

const LINES_MAX = 8;

/**
 * Finds an entry that counts again after it has stopped counting. `countings` has the ids that count after each entry.
 */
export const judgeReturn = (
  entries: readonly Entry[],
  countings: readonly (readonly string[])[],
): Located | undefined => {
  /** Where each entry stopped counting. */
  const stopped = new Map<string, number>();
  for (const [place, counting] of countings.entries()) {
    const id = counting.find((each) => stopped.has(each));
    if (id !== undefined) {
      const marks = new Map([
        [stopped.get(id)!, `${id} stops counting`],
        [place, `${id} counts again`],
      ]);
      return {
        step: place,
        entry: id,
        diagnosis: 'counts-again',
        headline: `${id} had stopped counting, and counts again`,
        input: namesText(entries),
        saw: `${id} counts again after ${entries[place]!.id} came`,
        expected: `${id} never counts again`,
        because: 'else a Byzantine author can give and take the same hours as often as she likes',
        call: `after ${entries[place]!.id}`,
        trace: entries
          .slice(0, place + 1)
          .map((entry, index) => {
            const mark = marks.get(index);
            return { text: entryText(entry), ...(mark !== undefined && { bad: true, mark }) };
          })
          .filter(({ bad }, index) => bad || index > place + 1 - LINES_MAX),
      };
    }
    const before = countings[place - 1] ?? [];
    for (const each of before) if (!counting.includes(each)) stopped.set(each, place);
  }
  return undefined;
};
