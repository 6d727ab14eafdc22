/**
 * Question 18.5 of lab 18 (CRDTs): the learner must tell what a counter and a set without tombstones read after a
 * merge.
 */
import type { Check } from '#checkpoint';
import { comparing, printed } from '#labs/harness/checks/answering.ts';
import { sum } from '#reference/layers/shared/sum.ts';
import type { Random } from '#reference/sim/random.ts';
import type { CounterState, SetState, TraceQuestion, Vector } from '../given.ts';
import { REPLICAS } from './clusters.ts';

const NAMES = ['ann', 'ben'];
const ITEMS = ['beans', 'bread', 'eggs', 'jam', 'milk', 'rice', 'salt', 'tea'];

/**
 * Generates the states of ann and ben. Each has seen a prefix of cleo's updates and of the other's.
 */
const drawCounters = (random: Random): TraceQuestion['counters'] => {
  const raised = (totals: Vector, name: string): Vector => ({
    ...totals,
    [name]: (totals[name] ?? 0) + 1 + random.integer(9),
  });
  const after = ({ plus, minus }: CounterState, name: string): CounterState => ({
    plus: raised(plus, name),
    minus: raised(minus, name),
  });
  const shared = REPLICAS.reduce(after, { plus: {}, minus: {} });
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
  const tagged = (name: string, firstCount: number, ...items: (string | undefined)[]) =>
    random.shuffle(items).map((item, at) => [`${name}.${firstCount + at}`, item!] as const);
  const shared = [...tagged(one, 1, kept, second), ...tagged(other, 1, first, again)];
  const without = (...items: (string | undefined)[]) =>
    shared.filter(([, item]) => !items.includes(item));
  // The order of the two removes does not matter, but each seed must go on giving the same question.
  const ofOne = [...without(...random.shuffle([first, again])), ...tagged(one, 3, fresh[0])];
  const ofOther = [...without(second, again), ...tagged(other, 3, again, fresh[1])];
  const states = {
    [one]: { live: Object.fromEntries(ofOne), seen: { [one]: 3, [other]: 2 } },
    [other]: { live: Object.fromEntries(ofOther), seen: { [one]: 2, [other]: 4 } },
  };
  return [states['ann']!, states['ben']!];
};

const countOf = (counters: TraceQuestion['counters']): number => {
  const totalOf = (side: keyof CounterState): number =>
    sum(REPLICAS.map((name) => Math.max(...counters.map((each) => each[side][name]!))));
  return totalOf('plus') - totalOf('minus');
};

/** Returns the items of the tags that each replica either has or has not seen. */
const itemsOf = (sets: TraceQuestion['sets']): string[] =>
  sets
    .flatMap(({ live }) => Object.entries(live))
    .filter(([tag]) => {
      const [name, count] = tag.split('.') as [string, string];
      return sets.every(({ live, seen }) => tag in live || Number(count) > seen[name]!);
    })
    .map(([, item]) => item);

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
      isRight: count === countOf(counters),
      diagnosis: 'trace-wrong',
      headline: 'Your count is wrong',
      saw: `count: ${printed(count)}`,
      expected: 'the value of the merged counter',
      because: 'a merge takes the larger number of each entry',
    },
    {
      isRight: Array.isArray(items) && sorted(items) === sorted(itemsOf(sets)),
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
