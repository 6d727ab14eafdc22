/**
 * Question 16.7 of lab 16 (replicated register): for each of two faults, the learner must give a schedule in which a
 * read misses a finished write.
 */
import type { Check, Finding } from '#checkpoint';
import { witnessing, type Played } from '#labs/harness/checks/answering.ts';
import { answerText } from '#labs/harness/protocol-world/operations.ts';
import { play } from '#labs/harness/protocol-world/run.ts';
import type { CodeOf } from '#labs/harness/protocol-world/subject.ts';
import { recordWitness, storingLast, witnessSteps } from '#labs/harness/protocol-world/witness.ts';
import type { Explained, Wish } from '../given.ts';
import { createNodes } from './choreography.ts';
import { CLUSTERS, REPLICAS } from './clusters.ts';

const cluster = CLUSTERS[0]!;
const OPENING = ['ask ann write 5', 'round ann s1 s2 s3'];
const STEPS_MAX = 5;
const EXAMPLES = 'ask ben read, round ann s1 s2, copy s1 ann, trip s1 2, restart s1';

interface Fault {
  readonly role: 'client' | 'replica';
  readonly does: string;
}

const FAULTS: Readonly<Record<Explained, Fault>> = {
  'counts-replies': {
    role: 'client',
    does: 'counts the replies with the right id, and not the replicas that sent them',
  },
  'acknowledges-first': {
    role: 'replica',
    does: 'first sends its acknowledgement, and then stores the new version',
  },
};
const EXPLAINED = Object.keys(FAULTS) as readonly Explained[];

const harmText = ({ reader, holder }: Wish): string =>
  `${reader} reads 0 after ann's ok, and only ${holder} has stored the 5`;

const codeWith = (fault?: string): CodeOf => {
  const codeOf = createNodes(fault === 'counts-replies');
  return (role) =>
    role === 'replica' && fault === 'acknowledges-first' ? storingLast(codeOf(role)) : codeOf(role);
};

const playedWith = (steps: readonly string[], fault?: string): Played => {
  const run = play(cluster, codeWith(fault), { steps: [...OPENING, ...steps], seed: 0 });
  const answers = run.history.filter(({ response }) => response).map(answerText);
  const stores = run.lines.flatMap(({ text }) => /^(\w+) stores \{value: 5,/.exec(text)?.[1] ?? []);
  const harmOf = ({ saw, about }: Finding): string =>
    saw.endsWith(' with 0') && run.history[0]!.response && stores.length === 1
      ? harmText({ reader: about!.node, holder: stores[0]! })
      : saw;
  return {
    harms: run.finding ? [harmOf(run.finding)] : [],
    outcome: answers.join(', ') || 'no client answers',
    trace:
      run.finding?.trace ?? run.lines.filter(({ text }) => !text.includes(' receives ')).slice(-8),
    events: run.lines,
  };
};

const { read, kept, verbs } = witnessSteps(CLUSTERS, STEPS_MAX, EXAMPLES, /^(?:wait|skew|calm)/);

export const explainCheck: Check = witnessing<Wish & { fault: Explained }, readonly string[]>({
  id: '16.7',
  verb: 'explain',
  law: 'You can show in five steps why ABD needs a rule',
  points: 5,
  symbol: 'explain',
  subjects: 'nodes',
  draw: ({ own }) =>
    EXPLAINED.map((fault) => ({
      fault,
      reader: own.pick(['ben', 'cleo']),
      holder: own.pick(REPLICAS.slice(0, 3)),
    })),
  argumentsOf: ({ fault, reader, holder }) => [fault, { reader, holder }],
  nameOf: ({ fault }) => fault,
  read,
  kept,
  faultsOf: ({ fault }) => ({ shown: fault, hidden: [] }),
  play: (_, steps, planted) => playedWith(steps, planted),
  byHand: {
    verbs,
    examples: EXAMPLES,
    stepsMax: STEPS_MAX,
    record: (_, steps, planted) => recordWitness(cluster, codeWith(planted), OPENING, steps),
  },
  wish: (wish) => ({ text: harmText(wish), isMet: (harms) => harms.includes(harmText(wish)) }),
  question: (asked) => ({
    lines: [
      ...(asked.fault === EXPLAINED[0]
        ? [
            `ann, ben and cleo use the replicas s1, s2 and s3. Your steps follow these two: ${OPENING.join(', ')}. ann's second round now waits in the network, with one message for each replica.`,
            `Use steps such as ${EXAMPLES}. The lab's page explains them. A read whose quorum agrees has only one round.`,
          ]
        : []),
      `${asked.fault}: each ${FAULTS[asked.fault].role} ${FAULTS[asked.fault].does}.`,
      `Bring this about in at most ${STEPS_MAX} steps: ${harmText(asked)}.`,
    ],
  }),
  proves: '2 schedules, each played on correct nodes and on faulty ones',
});
