/**
 * Question 17.7 of lab 17 (two-phase commit): for each of two faults, the learner must give a schedule after which one
 * shard has moved more hours (the currency) than the other.
 */
import type { Check } from '#checkpoint';
import type { ProtocolNode } from '#contracts/protocol.ts';
import { witnessing, type Played } from '#labs/harness/checks/answering.ts';
import { play } from '#labs/harness/protocol-world/run.ts';
import type { CodeOf } from '#labs/harness/protocol-world/subject.ts';
import { recordWitness, storingLast, witnessSteps } from '#labs/harness/protocol-world/witness.ts';
import { ACCOUNTS, type Balances, type Explained, type Wish } from '../given.ts';
import { createNodes, type Disk } from './choreography.ts';
import { CLUSTERS, COORDINATORS, SHARDS } from './clusters.ts';

const cluster = CLUSTERS[0]!;
const STEPS_MAX = 5;
const EXAMPLES = 'round c1 valley hill, lose c1 hill, copy hill c1 2, trip c1 1';

interface Fault {
  readonly role: 'coordinator' | 'shard';
  readonly does: string;
  readonly plant: (code: ProtocolNode) => ProtocolNode;
  /** The hours that the shard named in the question must move, and the hours that the other shard must move. */
  readonly moved: readonly [number, number];
}

const FAULTS: Readonly<Record<Explained, Fault>> = {
  'sends-first': {
    role: 'coordinator',
    does: 'sends commit to the valley and the hill, answers, and only then stores its decision',
    plant: storingLast,
    moved: [5, 0],
  },
  'forgets-ids': {
    role: 'shard',
    does: 'keeps no id of a payment that has ended, and ignores a decision for which it has no yes',
    plant: (code) => (host) =>
      code({
        ...host,
        store(disk) {
          (disk as Disk).ended = [];
          host.store(disk);
        },
      }),
    moved: [10, 5],
  },
};
const EXPLAINED = Object.keys(FAULTS) as readonly Explained[];

type Asked = Wish & { readonly fault: Explained };

const openingOf = (wish: Wish): string => `ask ${wish.coordinator} pay ann dora 5`;

const movedText = (hoursOf: (shard: string) => number): string =>
  `the valley has taken ${hoursOf('valley')} hours from ann, and the hill has given ${hoursOf('hill')} to dora`;

const harmText = (asked: Asked): string =>
  movedText((name) => FAULTS[asked.fault].moved[name === asked.shard ? 0 : 1]);

const codeWith =
  (fault: Fault | undefined, codeOf: CodeOf = createNodes()): CodeOf =>
  (role) =>
    fault?.role === role ? fault.plant(codeOf(role)) : codeOf(role);

const playedWith = (wish: Wish, steps: readonly string[], fault?: Fault): Played => {
  const balances: Balances = {};
  const nodes = createNodes();
  const watchedShard: ProtocolNode = (host) =>
    nodes('shard')({
      ...host,
      store(disk) {
        host.store(disk);
        Object.assign(balances, (disk as Disk).balances);
      },
    });
  const codeOf = codeWith(fault, (role) => (role === 'shard' ? watchedShard : nodes(role)));
  const run = play(cluster, codeOf, { steps: [openingOf(wish), ...steps, 'calm'], seed: 0 });
  const outcome = movedText((name) => Math.abs(balances[ACCOUNTS[name]![0]!] ?? 0));
  const isTelling = ({ text }: { text: string }): boolean => !/ receives |\bread\b/.test(text);
  return {
    harms: run.finding ? [outcome] : [],
    outcome,
    trace: run.finding?.trace ?? run.lines.filter(isTelling).slice(-8),
    events: run.lines,
  };
};

const { read, kept, verbs } = witnessSteps(
  CLUSTERS,
  STEPS_MAX,
  EXAMPLES,
  /^(?:ask|wait|skew|calm)/,
);

export const explainCheck: Check = witnessing<Asked, readonly string[]>({
  id: '17.7',
  verb: 'explain',
  law: 'You can show in five steps why two-phase commit needs a rule',
  points: 5,
  symbol: 'explain',
  subjects: 'nodes',
  draw: ({ own }) =>
    EXPLAINED.map((fault) => ({
      fault,
      coordinator: own.pick(COORDINATORS),
      shard: own.pick(SHARDS),
    })),
  argumentsOf: ({ fault, ...wish }) => [fault, wish],
  nameOf: ({ fault }) => fault,
  read,
  kept,
  faultsOf: ({ fault }) => ({ shown: fault, hidden: [] }),
  play: (asked, steps, planted) => playedWith(asked, steps, FAULTS[planted as Explained]),
  byHand: {
    verbs,
    examples: EXAMPLES,
    stepsMax: STEPS_MAX,
    record: (asked, steps, planted) =>
      recordWitness(cluster, codeWith(FAULTS[planted as Explained]), [openingOf(asked)], steps),
    ending: ['calm'],
  },
  wish: (asked) => ({ text: harmText(asked), isMet: (harms) => harms.includes(harmText(asked)) }),
  question: (asked) => ({
    lines: [
      ...(asked.fault === EXPLAINED[0]
        ? [
            'These nodes send prepare, the votes and the decision, and no acknowledgements. The coordinator presumes abort, and a shard in doubt inquires.',
            `Use steps such as ${EXAMPLES}, but no ask and no wait. The lab's page explains them. After your steps comes calm.`,
          ]
        : []),
      `${asked.fault}: each ${FAULTS[asked.fault].role} ${FAULTS[asked.fault].does}.`,
      `After ${openingOf(asked)}, bring this about in at most ${STEPS_MAX} steps: ${harmText(asked)}.`,
    ],
  }),
  proves: '2 schedules, each played on correct nodes and on faulty ones',
});
