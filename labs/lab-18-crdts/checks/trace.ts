/**
 * Question 18.5 of lab 18 (CRDTs): the learner must tell what a counter and a set without tombstones read after a
 * merge.
 */
import type { Check } from '#checkpoint';
import { comparing, printed } from '#labs/harness/checks/answering.ts';
import type { Random } from '#reference/sim/random.ts';
import type { CounterState, SetState, TraceQuestion, Vector } from '../given.ts';
import { COUNTER } from '../reference/counter.ts';
import { SET } from '../reference/set.ts';

const NAMES = ['ann', 'ben'];
const ITEMS = ['beans', 'bread', 'eggs', 'jam', 'milk', 'rice', 'salt', 'tea'];

/**
 * Generates the states of ann and ben. Each has seen a prefix of cleo's updates and of the other's. The states come
 * from real updates, so they can occur.
 */
const drawCounters = (random: Random): TraceQuestion['counters'] => {
  const after = (state: CounterState, name: string): CounterState =>
    [1, -1].reduce(
      (each, sign) =>
        COUNTER.update(each, { kind: 'add', amount: sign * (1 + random.integer(9)) }, name),
      state,
    );
  const shared = ['ann', 'ben', 'cleo'].reduce(after, COUNTER.initial);
  const told = random.pick(NAMES);
  const [ann, ben] = NAMES.map((name) =>
    after(name === told ? after(shared, 'cleo') : shared, name),
  );
  return [ann!, ben!];
};

/**
 * Generates the states of ann and ben. Of four shared items, each replica removes one that the other keeps. One replica
 * also removes a third item, which the other adds again.
 */
const drawSets = (random: Random): TraceQuestion['sets'] => {
  const [kept, first, second, again, ...fresh] = random.shuffle(ITEMS);
  const [one, other] = random.shuffle(NAMES) as [string, string];
  const after = (
    state: SetState,
    name: string,
    kind: 'add' | 'remove',
    items: readonly (string | undefined)[],
  ): SetState =>
    random
      .shuffle(items)
      .reduce((each, item) => SET.update(each, { kind, item: item! }, name), state);
  const shared = after(after(SET.initial, one, 'add', [kept, second]), other, 'add', [
    first,
    again,
  ]);
  const states = {
    [one]: after(after(shared, one, 'remove', [first, again]), one, 'add', [fresh[0]]),
    [other]: after(after(shared, other, 'remove', [second]), other, 'add', [again, fresh[1]]),
  };
  return [states['ann']!, states['ben']!];
};

const entriesText = (entries: Vector | SetState['live'], separator: string): string =>
  Object.entries(entries)
    .map((entry) => entry.join(separator))
    .sort()
    .join(', ');

const stateLines = ({ counters, sets }: TraceQuestion): readonly string[] => [
  'Two replicas of a PN-counter have these states:',
  ...counters.map(
    ({ plus, minus }, at) =>
      `  at ${NAMES[at]}: plus [${entriesText(plus, ' ')}], minus [${entriesText(minus, ' ')}]`,
  ),
  'Two replicas of an OR-set have a version vector in place of tombstones:',
  ...sets.flatMap(({ live, seen }, at) => [
    `  at ${NAMES[at]}: seen [${entriesText(seen, ' ')}]`,
    `  at ${NAMES[at]}: live [${entriesText(live, ' ')}]`,
  ]),
];

const sorted = (items: unknown): string => printed([...new Set(items as string[])].sort());

export const traceCheck: Check = comparing<TraceQuestion>({
  id: '18.5',
  verb: 'trace',
  law: 'You can merge two states by hand',
  points: 5,
  symbol: 'trace',
  form: { count: 'number', items: ['string'] },
  draw: ({ own }) => [{ counters: drawCounters(own), sets: drawSets(own) }],
  argumentsOf: (question) => [question],
  inputText: () => 'the states of ann and ben, as the question shows them',
  partsOf: ({ counters, sets }, { count, items }) => [
    {
      isRight: count === COUNTER.read(COUNTER.merge(...counters)),
      diagnosis: 'trace-wrong',
      headline: 'Your count is wrong',
      saw: `count: ${printed(count)}`,
      expected: 'the value of the merged counter',
      because: 'a merge takes the larger number of each entry',
    },
    {
      isRight: Array.isArray(items) && sorted(items) === sorted(SET.read(SET.merge(...sets))),
      diagnosis: 'trace-wrong',
      headline: 'Your items are wrong',
      saw: `items: ${printed(items)}`,
      expected: 'the items of the merged set',
      because: 'a tag that only one replica has is removed if the other has seen it',
    },
  ],
  question: (question) => ({
    lines: [
      ...stateLines(question),
      "ann merges ben's two states into hers.",
      'count: what does her counter read?',
      'items: what does her set read?',
    ],
  }),
  proves: 'a counter and a set, drawn for you',
});
