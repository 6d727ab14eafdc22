/**
 * Builds checks of the verb `debug`, as in lab 07 (gossip sync): one of three nodes has a planted fault. The learner
 * sees the events, and answers which node it is, which part of the layer is wrong, and which fault it has. There are
 * two clusters with different faults, so a guess is rarely right about both.
 */
import type { Check } from '#checkpoint';
import type { Random } from '#reference/sim/random.ts';
import { comparing, printed, type Task } from '../checks/answering.ts';
import type { Event, WorldRun } from './run.ts';
import { recordingOf } from './recording.ts';
import type { Name, Step } from './step.ts';
import { THREE_NODES, playThreeNodes, type PlantedFaults } from './three-nodes.ts';
import { clockText, linesOf } from './describe-event.ts';

const CLUSTERS = ['first', 'second'] as const;

interface Case {
  readonly cluster: (typeof CLUSTERS)[number];
  readonly node: Name;
  readonly fault: string;
}

interface Debugging extends Task {
  readonly faults: PlantedFaults;
  /** What happens in each cluster. Every fault must show in the events, at every node. */
  readonly steps: readonly Step[];
  /** The steps in one sentence. */
  readonly story: string;
  /** A line that explains the parts of the layer. */
  readonly parts: string;
}

/** The first cluster has the fault that the first release drew for the same learner. */
const drawCases = (random: Random, faults: readonly string[]): readonly Case[] => {
  const drawn: Case[] = [];
  for (const cluster of CLUSTERS) {
    const others = faults.filter((fault) => drawn.every((each) => each.fault !== fault));
    drawn.push({ cluster, node: random.pick(THREE_NODES), fault: random.pick(others) });
  }
  return drawn;
};

/** Where an event happened: at the node that did it, and at the one that a message reached. */
const nodesOf = (event: Event): readonly string[] => {
  if (event.on === 'step') {
    const [verb = '', ...between] = event.step.split(' ');
    return ['part', 'meet'].includes(verb) ? between : [];
  }
  return event.on === 'say' && event.fate !== 'is lost' ? [event.node, event.to] : [event.node];
};

/** Functions in `answers.ts` search the events for these words, so the words do not change with those of traces. */
const inReleasedWords = (line: string): string =>
  line
    .replace(' by id', ' by name')
    .replace(/ sends (\w+) the digest /, ' tells $1 that it holds ')
    .replace(' answers ', ' tells ')
    .replace(' delivers ', ' takes ')
    .replace(' has the vector ', ' holds ');

/** Makes a check in which the learner finds the node with a fault, and names the fault. */
export const debugging = ({ faults, steps, story, parts, ...task }: Debugging): Check => {
  const run = ({ node, fault }: Case): WorldRun =>
    playThreeNodes(steps, (name) => (name === node ? faults[fault]!.layers : {}));
  const partNames = [...new Set(Object.values(faults).map(({ part }) => part))].join(', ');
  return comparing<Case>({
    ...task,
    verb: 'debug',
    symbol: 'debug',
    draw: ({ own, isEarlier }) =>
      drawCases(own, Object.keys(faults)).slice(0, isEarlier ? 1 : undefined),
    argumentsOf: (planted) => [
      {
        cluster: planted.cluster,
        steps,
        events: linesOf(run(planted).events).map(({ text }) => inReleasedWords(text)),
      },
    ],
    nameOf: ({ cluster }) => cluster,
    inputText: ({ cluster }) => `the ${cluster} cluster of question ${task.id}`,
    partsOf(planted, { node, part, fault }) {
      const right = faults[planted.fault]!;
      const expected = 'the answer that explains every event of the question';
      return [
        {
          isRight: THREE_NODES.some((name) => name === node),
          diagnosis: 'debug-no-node',
          headline: `The answer for the ${planted.cluster} cluster names no node`,
          saw: `node: ${printed(node)}`,
          expected: `node: ${THREE_NODES.join(' or ')}`,
          because: 'an answer for a cluster has three fields: node, part and fault',
        },
        {
          isRight: node === planted.node,
          diagnosis: 'debug-node-wrong',
          headline: 'Your answer names the wrong node',
          saw: printed(node),
          expected,
          because: 'two nodes do the same things in turn; look for what the third one never does',
        },
        {
          isRight: part === right.part,
          diagnosis: 'debug-part-wrong',
          headline: `The node ${planted.node} is right, but the part is wrong`,
          saw: printed(part),
          expected,
          because: parts,
        },
        {
          isRight: fault === planted.fault,
          diagnosis: 'debug-fault-wrong',
          headline: `The node ${planted.node} and the part ${right.part} are right, but the fault is wrong`,
          saw: printed(fault),
          expected,
          because:
            'compare what this node sends and answers with what the other two do in its place',
        },
      ];
    },
    question(planted) {
      const { cluster } = planted;
      const played = run(planted);
      const begin = played.events.findIndex(({ on }) => on === 'step');
      const states = THREE_NODES.map((name) => `${name} ${clockText(played.end[name]!.clock)}`);
      const asks = [
        `ann, ben and cleo are connected. ${story}`,
        `One of the three has a fault: which node, which part (${partNames}), which fault? The faults:`,
        ...Object.entries(faults).map(([name, { part, does }]) => `  ${name} (${part}): ${does}`),
      ];
      return {
        lines: [
          ...(cluster === 'first'
            ? asks
            : ['The same steps in another cluster, which has another fault.']),
          `At the end of the ${cluster} cluster their version vectors are`,
          `  ${states.join(', ')}`,
        ],
        events: [
          { text: `The ${cluster} cluster of ann, ben and cleo` },
          ...played.events
            .slice(begin)
            .flatMap((event) =>
              linesOf([event]).map((line) => ({ ...line, nodes: nodesOf(event) })),
            ),
        ],
        recording: {
          ...recordingOf(played),
          title: `Lab ${task.id.slice(0, 2)}, the ${cluster} cluster`,
        },
      };
    },
    proves: 'two clusters of three, each with one planted fault, drawn for you',
  });
};
