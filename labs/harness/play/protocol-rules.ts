/**
 * The rules of the `play` page for the labs that run in the simulator of `explore` (00 and 16 to 18). Steps are judged
 * as they are, and then with a final `calm`, the step that ends all faults.
 */
import type { Check } from '#checkpoint';
import type { Observed } from '../protocol-world/observe.ts';
import { namesIn, operationsOf, roleOf, type Cluster } from '../protocol-world/cluster.ts';
import type { Scripted } from '../protocol-world/inputs.ts';
import { withNumbers, type Operation } from '../protocol-world/operations.ts';
import type { OwnSchedules } from '../protocol-world/own.ts';
import { HOLD } from '../protocol-world/run.ts';
import {
  isStep,
  lineOf,
  unrolled,
  VERBS,
  whyTooLongToPlay,
  type Schedule,
} from '../protocol-world/schedule.ts';
import type { Rules } from './rules.ts';
import type { Turn } from './turns.ts';

/**
 * Returns the requests for a node's buttons. The page gives each number in them a new value, as a search does. For a
 * role that generates its own requests, the numbers become strings, so they stay unchanged.
 */
const buttonsOf = (cluster: Cluster, node: string): readonly Operation[] => {
  const examples = operationsOf(cluster, node);
  if (!cluster.roles[roleOf(cluster, node)!]!.request) return examples;
  return examples.map((example) => withNumbers(example, String));
};

/**
 * Returns the verbs that the page offers. The world would skip a step that needs a fault which the cluster does not
 * have.
 */
const verbsOf = ({ faults, roles }: Cluster): readonly string[] => {
  const isPossible: { readonly [verb: string]: boolean } = {
    lose: faults.includes('lose'),
    twice: faults.includes('duplicate'),
    stop: faults.includes('crash') || Object.values(roles).some(({ mayDie }) => mayDie),
    restart: faults.includes('crash'),
  };
  return [HOLD, 'repeat', ...VERBS.filter((verb) => isPossible[verb] ?? true)];
};

export const protocolRules = (
  labName: string,
  own: OwnSchedules,
  { cluster: name, steps: first, seed }: Schedule = own.opening,
): Rules<Scripted, Observed> => {
  const cluster = own.clusters.find((each) => each.name === name)!;
  const names = namesIn(cluster);
  const inputOf = (steps: Turn): Scripted => ({ cluster: name, steps, seed, isByHand: true });
  const withEnding = (steps: Turn): readonly Turn[] => [steps, [...steps, 'calm']];
  const cards = Object.fromEntries(names.map((node) => [node, { view: [] }]));
  return {
    names,
    steps: [HOLD, ...first],
    operations: Object.fromEntries(names.map((node) => [node, buttonsOf(cluster, node)])),
    verbs: verbsOf(cluster),
    examples: `round ${names[0]} ${names.slice(1).slice(-2).join(' ')}, drop ${names[0]}, calm`,
    checkpoint: `labs/${labName}/checkpoint.ts`,
    playCheck: { ...own.check, judge: () => undefined } satisfies Check,
    seenIn: (run) => ({ run }),
    own,
    emptyRun: { recording: { format: 'run/1', names, cards, written: {}, events: [], endMs: 0 } },
    isStep: (text) => text === HOLD || isStep(cluster, text),
    whyTooLong: whyTooLongToPlay,
    refusalOf: (steps) => cluster.refusalOf?.(unrolled(steps)),
    inputOf,
    recordingOf: ({ recording }) => recording!,
    trialsOf: (steps) =>
      withEnding(steps).map((each) => ({ schedule: inputOf(each), goesOn: each !== steps })),
    testsOf: (steps) =>
      withEnding(steps.filter((step) => step !== HOLD)).map((each) => ({
        cluster: name,
        steps: each,
        seed,
      })),
    lineOf: (schedule) => lineOf(own.clusters, schedule),
  };
};
