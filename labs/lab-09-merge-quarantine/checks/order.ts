/**
 * Check 09.2 of lab 09 (merge and quarantine): the result of the fork choice rule `standing` must depend on the set of
 * entries, and not on their order of arrival.
 */
import { check, type Check, type Parts, type TraceLine } from '#checkpoint';
import { withoutLocation, type Located } from '#labs/harness/checks/located.ts';
import { quietly } from '#labs/harness/checks/quietly.ts';
import { createRandom } from '#reference/sim/random.ts';
import { signs, type Entry } from '../given.ts';
import {
  callProbes,
  callsText,
  judgeCalls,
  observeCalls,
  TWO_CALLS,
  type Called,
  type Calls,
} from './calls.ts';
import {
  asHistories,
  countingIn,
  drawHistories,
  ENTRIES,
  escaped,
  HISTORIES,
  inHashes,
  inputText,
  smallerOf,
  type Counting,
  type History,
} from './counting.ts';
import { FORKS_IN, overlooking } from './forks.ts';
import { historyText, namesText, ordersOf, rivalsIn } from './histories.ts';
import { ALIKE_HASHES, FORK, SMALL_HISTORIES, TWINS, WIDE } from './small-histories.ts';

/** The longest history for which all orders are tried. */
const ALL_ORDERS_MAX = 5;
/**
 * The longest history for which each order gets a fresh copy of the learner's code, and `standing` is also called while
 * the entries arrive.
 */
const GROWING_MAX = 3;

export const triedOrders = (entries: readonly Entry[]): readonly (readonly Entry[])[] => {
  if (entries.length <= ALL_ORDERS_MAX) return ordersOf(entries);
  const random = createRandom('orders');
  const shuffled = Array.from({ length: 3 }, () => random.shuffle(entries));
  return [entries, entries.toReversed(), ...shuffled];
};

/** Whether the list has everything that its entries reference. */
const isWhole = (held: readonly Entry[]): boolean => {
  const ids = new Set<string | null>([null, ...held.map(({ id }) => id)]);
  return held.every(({ previous, parents }) => [previous, ...parents].every((id) => ids.has(id)));
};

const isTopological = (order: readonly Entry[]): boolean =>
  order.every((_, index) => isWhole(order.slice(0, index + 1)));

const isAlike = (answers: readonly Counting[]): boolean => new Set(answers.map(String)).size <= 1;

export interface Seen {
  /** One answer for each order, up to the first answer that differs. If all are equal, there is only one. */
  readonly answers: readonly Counting[];
  /** What the mistake needs to show itself: earlier calls, or an order that is not topological. */
  readonly needs?: 'calls' | 'disorder';
}

/** The name of the node that gets the order with this index: ann gets the first order, and ben each of the others. */
export const callOf = (index: number): string => (index === 0 ? 'ann' : 'ben');

const observe = (load: () => Parts, history: History): Seen => {
  const parts = load();
  const orders = triedOrders(history.entries);
  const isGrowing = history.entries.length <= GROWING_MAX;
  const ask = (node: Parts, entries: readonly Entry[], call: string) =>
    countingIn(node, { ...history, entries }, call);
  const answers: Counting[] = [];
  for (const [index, order] of orders.entries()) {
    const node = isGrowing ? load() : parts;
    const earlier = isGrowing
      ? order
          .slice(1)
          .map((_, last) => order.slice(0, last + 1))
          .filter(isWhole)
      : [];
    for (const held of earlier) ask(node, held, `${callOf(index)}, earlier`);
    answers.push(ask(node, order, callOf(index)));
    if (String(answers.at(-1)) !== String(answers[0])) break;
  }
  if (isAlike(answers)) return { answers: answers.slice(0, 1) };
  if (history.entries.length > ALL_ORDERS_MAX) return { answers };
  const alone = (some: typeof orders) => quietly(() => some.map((order) => ask(load(), order, '')));
  if (isAlike(alone([orders[0]!, orders[answers.length - 1]!]))) return { answers, needs: 'calls' };
  return isAlike(alone(orders.filter(isTopological)))
    ? { answers, needs: 'disorder' }
    : { answers };
};

const REASONS = {
  calls:
    'standing was also called before, with earlier entries; without those calls both agree, so it remembers something',
  disorder:
    'the list can have an entry before its previous or a parent, and standing is wrong only for such lists',
  other: 'entries come to each node in another order, and nobody can say which order is true',
};

/** The id of an entry that counts in only one of two orders. */
const disputedIn = ({ entries }: History, answers: readonly Counting[]): string | undefined =>
  entries.find(({ id }) => answers[0]!.includes(id) !== answers.at(-1)!.includes(id))?.id;

/** Two trace lines, which say whether an entry counts in the first order and in the last order that was tried. */
const linesAbout = (
  id: string,
  { entries }: History,
  answers: readonly Counting[],
): readonly [TraceLine, TraceLine] => {
  const orders = triedOrders(entries);
  const lineOf = (index: number, counting: Counting): TraceLine => ({
    text: `${callOf(index)} gets ${namesText(orders[index]!)}: ${id} ${counting.includes(id) ? 'counts' : 'does not count'}`,
  });
  const tried = answers.length > 1 ? answers.length : orders.length;
  return [lineOf(0, answers[0]!), lineOf(tried - 1, answers.at(-1)!)];
};

export const judgeOrders = (history: History, { answers, needs }: Seen): Located | undefined => {
  const { entries } = history;
  const first = answers[0]!;
  const input = historyText(entries);
  const missing = entries.find(({ id }) => !first.includes(id));
  if (missing && rivalsIn(entries).size === 0) {
    return {
      entry: missing.id,
      diagnosis: 'lost-without-a-fork',
      headline: `${missing.id} does not count, and nobody has signed a fork`,
      input,
      saw: `these count: ${namesText(first.map((id) => ({ id })))}`,
      expected: 'all entries count',
      because: 'without a fork there is nothing to decide',
      call: callOf(0),
    };
  }
  const id = disputedIn(history, answers);
  if (id === undefined) return undefined;
  const [ofAnn, ofBen] = linesAbout(id, history, answers);
  return {
    entry: id,
    diagnosis: 'order-decides',
    headline: 'Two nodes have the same entries, and count different ones',
    input,
    saw: `${id} counts on the node of ${first.includes(id) ? 'ann' : 'ben'} only`,
    expected: 'the same entries count on both',
    because: REASONS[needs ?? 'other'],
    trace: [ofAnn, { ...ofBen, bad: true, mark: 'a different answer' }],
    call: callOf(1),
  };
};

export const orderCheck: Check = check<History | Calls, Seen | Called>({
  id: '09.2',
  law: 'The entries that count depend on the set of entries, not on their order',
  points: 16,
  place: { file: 'forks.ts', symbol: 'standing' },
  inputs: ({ random }) => [
    { symbol: 'standing', entries: [signs('ann#1')] },
    ...asHistories(
      [signs('ann#1'), signs('ann#2', 'ann#1'), signs('ben#1', null, ['ann#1'])],
      FORK,
      [...FORK, signs('ann#1c')],
      [
        signs('ann#1'),
        signs('ann#2a', 'ann#1'),
        signs('ann#2b', 'ann#1'),
        signs('ann#3', 'ann#2b'),
        signs('ben#1', null, ['ann#2a']),
      ],
    ),
    { entries: FORK, twins: ALIKE_HASHES },
    ...drawHistories(random),
    ...asHistories(
      [...FORK, signs('ann#2', 'ann#1a')],
      ...SMALL_HISTORIES.filter(({ length }) => length === 4),
      WIDE,
    ),
    ...TWO_CALLS,
  ],
  uses: [FORKS_IN],
  causes: ({ input }) => ('symbol' in input ? [] : overlooking(input)),
  observe: (parts, input, _, load = () => parts) =>
    'symbol' in input ? observeCalls(load, input) : observe(load, input),
  judge(input, seen) {
    if ('symbol' in input) return judgeCalls(input, seen as Called);
    const finding = withoutLocation(judgeOrders(input, seen as Seen));
    return finding && inHashes(finding, input);
  },
  describe(input, seen) {
    if ('symbol' in input) return [];
    const { answers } = seen as Seen;
    const id = disputedIn(input, answers) ?? [...rivalsIn(input.entries)][0];
    return id === undefined ? [] : linesAbout(id, input, answers);
  },
  probes: [
    ...callProbes,
    {
      name: 'similar-ids',
      inputs: () => TWINS.map((twins) => ({ entries: FORK, twins })),
      text({ twins }: History) {
        const [one, other] = twins!.ids.map(escaped) as [string, string];
        return `standing confuses ${one.length > 10 ? 'long ids that differ in one digit' : `the ids "${one}" and "${other}"`}`;
      },
    },
  ],
  inputText: (input) =>
    'symbol' in input ? callsText(input) : `in several orders: ${inputText(input)}`,
  smaller: (input) => ('symbol' in input || input.twins ? [] : smallerOf(input)),
  proves: () =>
    `all orders of up to ${ALL_ORDERS_MAX} entries, and ${HISTORIES} histories of ${ENTRIES} entries in 5 orders each`,
});
