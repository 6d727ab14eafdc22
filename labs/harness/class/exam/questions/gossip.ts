/** Lab 07 on paper: version vectors across a partition, and schedules after which a faulty node lacks an entry. */
import { listText } from '#labs/harness/gossip-world/describe-event.ts';
import type { Counters, NodeState, WorldRun } from '#labs/harness/gossip-world/run.ts';
import type { Name, Step } from '#labs/harness/gossip-world/step.ts';
import { playThreeNodes, THREE_NODES } from '#labs/harness/gossip-world/three-nodes.ts';
import { explainCheck } from '#labs/lab-07-gossip-sync/checks/explain.ts';
import { FAULTS, type Fault } from '#labs/lab-07-gossip-sync/checks/faults.ts';
import { traceCheck } from '#labs/lab-07-gossip-sync/checks/trace.ts';
import {
  chip,
  schedulePart,
  table,
  timeline,
  type LabTemplates,
  type Template,
} from './template.ts';

const NODES =
  'The nodes ann, ben and cleo begin without entries, and each has a link to both others. The first entry that X writes is X#1, the second X#2, and so on.';

interface Moment {
  readonly states: Record<string, NodeState>;
  /** The entry that the step wrote. */
  entry?: string;
  /** What happened to each push of the step. */
  readonly pushes: string[];
}

/** The end of each step of a run. */
const momentsOf = ({ events }: WorldRun): readonly Moment[] => {
  const moments: Moment[] = [{ states: {}, pushes: [] }];
  for (const event of events) {
    const now = moments.at(-1)!;
    if (event.on === 'step') moments.push({ states: { ...now.states }, pushes: [] });
    if (event.on === 'state') now.states[event.node] = event.state;
    if (event.on === 'write') now.entry = event.entry;
    if (event.on === 'say' && event.said.type === 'announce')
      now.pushes.push(`${event.node} → ${event.to} ${event.fate}`);
  }
  return moments.slice(1);
};

const vectorText = (clock: Counters = {}): string =>
  `(${THREE_NODES.map((name) => clock[name] ?? 0).join(', ')})`;

const authorOf = (entry: string): string => entry.split('#')[0]!;

const eventText = (step: Step): string => {
  const [verb, ...names] = step.split(' ');
  if (verb === 'write') return `${names[0]} writes an entry`;
  return `link ${names.sort().join('–')} ${verb === 'part' ? 'goes down' : 'comes back'}`;
};

interface Traced {
  readonly steps: readonly Step[];
  readonly left: string;
  readonly right: string;
}

interface Answer {
  readonly clocks: Readonly<Record<string, Counters>>;
  readonly order: string;
}

const trace: Template<Traced, Answer> = {
  check: traceCheck,
  // The order of two entries of one author could be read from their names.
  suits: ({ steps, left, right }) => steps.length === 10 && authorOf(left) !== authorOf(right),
  pose({ steps, left, right }, { clocks, order }) {
    const moments = momentsOf(playThreeNodes(steps));
    const timestampOf = (name: string): string =>
      vectorText(moments.find(({ entry }) => entry === name)!.states[authorOf(name)]!.clock);
    return {
      title: 'Version vectors across a partition',
      minutes: 8,
      paragraphs: [
        NODES,
        'The steps of the table happen in order. After each step, nodes exchange entries over all links that are up, until linked nodes store the same entries. Nodes also pass on the entries of others.',
        'A node’s *version vector* (a, b, c) counts the entries that it stores: a by ann, b by ben, and c by cleo.',
        'The *timestamp* of an entry is its writer’s version vector just after writing it. One entry is *before* another if the writer of the other already stored it when writing. If neither is before the other, they are *concurrent*.',
      ],
      figure: table(
        ['step', 'what happens'],
        steps.map((step, place) => [`${place + 1}`, eventText(step)]),
      ),
      parts: [
        {
          ask: 'Give the version vector of each node at the end, after the last exchange.',
          points: 3,
          columns: THREE_NODES,
          answer: [THREE_NODES.map((name) => vectorText(clocks[name]))],
          marking: '1 point for each right vector.',
        },
        {
          ask: `Give two timestamps. Is ${left} before ${right}, after it, or concurrent with it?`,
          points: 3,
          columns: [`timestamp of ${left}`, `timestamp of ${right}`, `${left} is …`],
          answer: [[timestampOf(left), timestampOf(right), order]],
          marking: '1 point for each right box.',
        },
      ],
      run: timeline(
        'The version vectors after each step.',
        THREE_NODES,
        moments.map(({ states, entry }, place) => ({
          time: `${place + 1}`,
          text: entry ? `${authorOf(entry)} writes ${entry}` : eventText(steps[place]!),
          states: THREE_NODES.map((name) => chip(vectorText(states[name]?.clock))),
        })),
      ),
    };
  },
};

interface Asked {
  readonly fault: Fault;
  readonly lacks: Name;
  readonly silent: Name;
}

interface FaultWords {
  readonly title: string;
  /** The one kind of step besides `write`, and what it does to a push. */
  readonly verb: 'lose' | 'late';
  readonly effect: string;
  readonly paragraphs: readonly string[];
  /** What happens after the student's steps. The lab's answer has a last step `wait` for it. */
  readonly ending: string;
  readonly reason: (author: Name, lacks: Name) => string;
}

const faultTemplate = (fault: Fault, words: FaultWords): Template<Asked, readonly Step[]> => ({
  check: explainCheck,
  suits: (asked) => asked.fault === fault,
  pose({ lacks, silent }, answer) {
    const author = THREE_NODES.find((name) => name !== lacks && name !== silent)!;
    const steps = answer.slice(0, -1);
    const moments = momentsOf(playThreeNodes(answer, () => FAULTS[fault].layers));
    const stateText = ({ held = [], waiting = 0 }: Partial<NodeState> = {}): string =>
      `${listText(held)}${waiting > 0 ? `; ${waiting} in the buffer` : ''}`;
    return {
      title: words.title,
      minutes: 9,
      paragraphs: [
        `${NODES} An entry *depends* on all entries that its writer stored before.`,
        'A node that stores a new entry *pushes* it to each other node, except the one that sent it. Unless a step says otherwise, all pushes arrive in the order of sending, before the next step.',
        ...words.paragraphs,
      ],
      figure: table(
        ['step', 'what it does'],
        [
          ['*write X*', 'X writes and stores its next entry.'],
          [
            `*${words.verb} X Y*`,
            `The next push that X sends to Y, and only that one, ${words.effect}.`,
          ],
        ],
      ),
      parts: [
        schedulePart({
          goal: `so that in the end *${lacks} lacks an entry, and both others store all entries.* ${silent} must not write.`,
          steps,
          schedules: [steps, [steps[1]!, steps[0]!, ...steps.slice(2)]],
          half: `it has “${words.verb} ${author} ${lacks}”, and later “write ${author}” twice`,
        }),
        {
          ask: `Which entry or entries does ${lacks} not store in the end, and why? One or two sentences are enough.`,
          points: 2,
          answer: [[words.reason(author, lacks)]],
          marking: '1 point for what is not stored, and 1 point for the reason, in any words.',
        },
      ],
      run: timeline(
        'The pushes of each step, and what the nodes store after it.',
        THREE_NODES,
        moments.map(({ states, pushes }, place) => ({
          time: steps[place] ? `${place + 1}` : 'end',
          text: steps[place] ? [steps[place], ...pushes].join('; ') : words.ending,
          states: THREE_NODES.map((name) => chip(stateText(states[name]))),
        })),
      ),
    };
  },
});

const faults = [
  faultTemplate('counts-over-holes', {
    title: 'Anti-entropy that fails',
    verb: 'lose',
    effect: 'is lost',
    paragraphs: [
      'An entry waits in a buffer until the node stores all that it depends on. Only then is it stored. After your last step comes *anti-entropy*, without losses: nodes tell each other the highest number that they store of each writer, and request entries.',
      'All nodes have *a fault*: a node requests entries of a writer only if that number is higher than any that it has received of this writer, stored or not.',
    ],
    ending: 'anti-entropy',
    reason: (author, lacks) =>
      `${author}#1 is lost, and ${author}#2 stays in the buffer. ${lacks} has received number 2, and nobody reports a higher one, so ${lacks} never requests ${author}#1.`,
  }),
  faultTemplate('drops-what-waits', {
    title: 'Gossip without a buffer',
    verb: 'late',
    effect: 'is delayed',
    paragraphs: [
      'After your last step, the delayed pushes arrive, and so do the pushes that they cause. Then the run ends. There are no other messages.',
      'All nodes have *a fault*: a node discards an arriving entry unless it already stores all that this entry depends on.',
    ],
    ending: 'the delayed pushes arrive',
    reason: (author, lacks) =>
      `${author}#2. Both of its pushes reach ${lacks} before ${author}#1 does, so ${lacks} discards them, and nobody sends it again.`,
  }),
];

export const gossip: LabTemplates = { trace, faults };
