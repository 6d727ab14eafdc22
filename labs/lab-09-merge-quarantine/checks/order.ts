/** 09.2: the entries that count depend on the set of entries, and not on the order in which they came. */
import { check, type Check } from '#checkpoint';
import { createRandom } from '#reference/sim/random.ts';
import type { Entry } from '../given.ts';
import {
  asHistories,
  countingIn,
  drawHistories,
  ENTRIES,
  HISTORIES,
  inHashes,
  mistaken,
  SAME_END,
  smallerOf,
  type Counting,
  type History,
} from './counting.ts';
import { historyText, rivalsIn, signs } from './histories.ts';

/** All orders of a few entries; some orders of many. */
const ordersOf = (entries: readonly Entry[]): readonly (readonly Entry[])[] => {
  if (entries.length > 5) {
    const random = createRandom('orders');
    return [entries, ...Array.from({ length: 4 }, () => random.shuffle(entries))];
  }
  if (entries.length < 2) return [entries];
  return entries.flatMap((first) =>
    ordersOf(entries.filter((entry) => entry !== first)).map((rest) => [first, ...rest]),
  );
};

/** Whether it has everything that its entries name. */
const isWhole = (held: readonly Entry[]): boolean => {
  const ids = new Set<string | null>([null, ...held.map(({ id }) => id)]);
  return held.every(({ previous, parents }) => [previous, ...parents].every((id) => ids.has(id)));
};

const orderLine = (node: string, order: readonly Entry[], id: string, counts: boolean): string =>
  `${node} gets ${order.map((entry) => entry.id).join(', ')}: ${id} ${counts ? 'counts' : 'does not count'}`;

export const orderCheck: Check = check({
  id: '09.2',
  law: 'The entries that count depend on the set of entries, not on their order',
  points: 16,
  place: { file: 'forks.ts', symbol: 'standing' },
  inputs: ({ random }): readonly History[] => [
    ...asHistories(
      [signs('ann#1'), signs('ann#2', 'ann#1'), signs('ben#1', null, ['ann#1'])],
      [signs('ann#1a'), signs('ann#1b')],
      [signs('ann#1a'), signs('ann#1b'), signs('ann#1c')],
      [
        signs('ann#1'),
        signs('ann#2a', 'ann#1'),
        signs('ann#2b', 'ann#1'),
        signs('ann#3', 'ann#2b'),
        signs('ben#1', null, ['ann#2a']),
      ],
    ),
    SAME_END,
    ...drawHistories(random),
  ],
  observe(parts, history, _, load): readonly Counting[] {
    const { entries } = history;
    return ordersOf(entries).map((order) => {
      if (entries.length > 3 || !load) return countingIn(parts, { ...history, entries: order });
      // A node of its own, which is asked again after each entry that comes.
      const own = load();
      for (const end of order.keys()) {
        const held = order.slice(0, end);
        if (isWhole(held)) countingIn(own, { ...history, entries: held });
      }
      return countingIn(own, { ...history, entries: order });
    });
  },
  judge(history, answers) {
    const { entries } = history;
    const mistake = answers.find((each) => typeof each === 'string');
    if (mistake) return mistaken(mistake, history);
    const all = answers as readonly (readonly string[])[];
    const first = all[0]!;
    const missing = entries.find(({ id }) => !first.includes(id));
    if (missing && rivalsIn(entries).size === 0) {
      const finding = {
        diagnosis: 'lost-without-a-fork',
        headline: `${missing.id} does not count, and nobody has signed a fork`,
        input: historyText(entries),
        saw: `${first.join(', ') || 'nothing'} counts`,
        expected: 'all entries count',
        because: 'without a fork there is nothing to decide',
      };
      return inHashes(finding, history);
    }
    const other = all.findIndex((each) => each.join() !== first.join());
    if (other < 0) return undefined;
    const differs = entries.find(({ id }) => first.includes(id) !== all[other]!.includes(id))!;
    const orders = ordersOf(entries);
    const [counts, also] = [first, all[other]!].map((each) => each.includes(differs.id));
    const finding = {
      diagnosis: 'order-decides',
      headline: 'Two nodes have the same entries, and count different ones',
      input: historyText(entries),
      saw: `${differs.id} counts on the node of ${counts ? 'ann' : 'ben'} only`,
      expected: 'the same entries count on both',
      because: 'entries come to each node in another order, and nobody can say which order is true',
      trace: [
        { text: orderLine('ann', orders[0]!, differs.id, counts!) },
        {
          text: orderLine('ben', orders[other]!, differs.id, also!),
          bad: true,
          mark: 'another answer',
        },
      ],
    };
    return inHashes(finding, history);
  },
  inputText: ({ entries }) => historyText(entries),
  smaller: smallerOf,
  proves: () =>
    `all 120 orders of 5 entries, and ${HISTORIES} histories of ${ENTRIES} entries in 5 orders each`,
});
