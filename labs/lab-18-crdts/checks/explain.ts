/**
 * Question 18.6 of lab 18 (CRDTs): for each of two faults in the delivery of operations, the learner must give a
 * schedule after which only one replica has an item.
 */
import type { Check } from '#checkpoint';
import { witnessing, type Played } from '#labs/harness/checks/answering.ts';
import { play } from '#labs/harness/protocol-world/run.ts';
import { recordWitness, witnessSteps } from '#labs/harness/protocol-world/witness.ts';
import { listed } from '#reference/picture/sentences.ts';
import type { Explained, Wish } from '../given.ts';
import { createNodes } from './choreography.ts';
import { CLUSTERS, REPLICAS } from './clusters.ts';

const STEPS_MAX = 5;
const EXAMPLES = 'ask ben remove milk, pass ann ben, copy ann ben 2';

const FAULTS: Readonly<Record<Explained, string>> = {
  'applies-twice': 'applies an operation again if it arrives again',
  'order-per-sender':
    "waits for the earlier operations of the sender itself, but not for others' that the sender had applied",
};
const EXPLAINED = Object.keys(FAULTS) as readonly Explained[];

const harmText = (keepers: readonly string[]): string =>
  `in the end, only ${listed(keepers)} ${keepers.length > 1 ? 'have' : 'has'} milk`;

/** This cluster has no laws about the values that reads return, so that a run continues to the last reads. */
const cluster = { ...CLUSTERS[0]!, always: [], eventually: [] };

const openingOf = ({ adder }: Wish): string => `ask ${adder} add milk`;

const playedWith = (wish: Wish, steps: readonly string[], fault?: string): Played => {
  const { history, lines } = play(cluster, createNodes(fault), {
    steps: [openingOf(wish), ...steps, 'calm'],
    seed: 0,
  });
  const keepers = history
    .filter(({ last, response }) => last && (response!.output as string[]).includes('milk'))
    .map(({ node }) => node);
  const isSplit = keepers.length > 0 && keepers.length < REPLICAS.length;
  return {
    harms: isSplit ? [harmText(keepers)] : [],
    outcome: `in the end, ${keepers.length > 0 ? 'all have' : 'no replica has'} milk`,
    trace: lines.filter(({ text }) => !/ is asked: |"read"|faults end/.test(text)).slice(-8),
    events: lines,
  };
};

const { read, kept, verbs } = witnessSteps(
  CLUSTERS,
  STEPS_MAX,
  EXAMPLES,
  /^(?:lose|drop|stop|restart|trip|skew|calm)/,
);

export const explainCheck: Check = witnessing<Wish & { fault: Explained }, readonly string[]>({
  id: '18.6',
  verb: 'explain',
  law: 'You can show in five steps what operations need',
  points: 5,
  symbol: 'explain',
  subjects: 'replicas',
  draw: ({ own }) =>
    EXPLAINED.map((fault) => {
      const [adder, keeper] = own.shuffle(REPLICAS) as [string, string];
      return { fault, adder, keeper };
    }),
  argumentsOf: ({ fault, ...wish }) => [fault, wish],
  nameOf: ({ fault }) => fault,
  read,
  kept,
  faultsOf: ({ fault }) => ({ shown: fault, hidden: [] }),
  play: playedWith,
  byHand: {
    verbs,
    examples: EXAMPLES,
    stepsMax: STEPS_MAX,
    record: (wish, steps, fault) =>
      recordWitness(cluster, createNodes(fault), [openingOf(wish)], steps),
    ending: ['calm'],
  },
  wish: ({ keeper }) => ({
    text: harmText([keeper]),
    isMet: (harms) => harms.includes(harmText([keeper])),
  }),
  question: ({ fault, adder, keeper }) => ({
    lines: [
      ...(fault === EXPLAINED[0]
        ? [
            'ann, ben and cleo have an operation-based OR-set without tombstones. Each sends its own updates at once, as one message to each of the others. A correct replica applies each update once, and in causal order.',
            `Use steps such as ${EXAMPLES}, but no loss and no crash. The lab's page explains them. After your steps comes calm.`,
          ]
        : []),
      `${fault}: each replica ${FAULTS[fault]}.`,
      `After ask ${adder} add milk, bring this about in at most ${STEPS_MAX} steps: ${harmText([keeper])}.`,
    ],
  }),
  proves: '2 schedules, each played on correct replicas and on faulty ones',
});
