/**
 * The questions of exam version 1 for lab 07 (gossip): version vectors across a partition, and schedules after which a
 * faulty node lacks an entry.
 */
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
} from '../template.ts';

const NODES =
  'The nodes ann, ben and cleo begin without entries, and each has a link to both others. The first entry that X writes is X#1, the second X#2, and so on.';

interface Moment {
  readonly states: Record<string, NodeState>;
  /** The entry that the step wrote. */
  entry?: string;
  /** What happened to each push of the step. */
  readonly pushes: string[];
}

/** The state at the end of each step of a run. */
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

/** The entry that a step `write` creates. */
const entryAt = (steps: readonly Step[], place: number): string =>
  `${steps[place]!.split(' ')[1]}#${steps.slice(0, place + 1).filter((step) => step === steps[place]).length}`;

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
  suits({ steps, left, right }) {
    if (steps.length !== 10) return false;
    // A student who ignores the links gets the same boxes wrong on every sheet: the last writer is cut off, and the
    // timestamp of `left` leaves out an entry from the other side of the partition.
    const isCutOff = !steps[6]!.endsWith(steps[9]!.split(' ')[1]!);
    const isApart = [entryAt(steps, 4), entryAt(steps, 5)].includes(left);
    return isCutOff && isApart && authorOf(left) !== authorOf(right);
  },
  pose({ steps, left, right }, { clocks, order }) {
    const moments = momentsOf(playThreeNodes(steps));
    const writerOf = (name: string): NodeState =>
      moments.find(({ entry }) => entry === name)!.states[authorOf(name)]!;
    const concurrent = moments
      .flatMap(({ entry }) => entry ?? [])
      .filter(
        (entry) => !writerOf(left).held.includes(entry) && !writerOf(entry).held.includes(left),
      );
    return {
      title: 'Version vectors across a partition',
      minutes: 8,
      paragraphs: [
        NODES,
        'The steps of the table happen in order. After each step, nodes exchange entries over all links that are up, until linked nodes store the same entries. Nodes also pass on the entries of others.',
        'A node’s *version vector* (a, b, c) counts the entries that it stores: a written by ann, b by ben, and c by cleo.',
        'The *timestamp* of an entry is its writer’s version vector just after writing it. Entry E is *before* entry F if the writer of F had stored E before it wrote F. If neither is before the other, they are *concurrent*.',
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
          ask: `Give the timestamp of ${left}. Is ${left} before ${right}, after it, or concurrent with it? Then list all entries that are concurrent with ${left}.`,
          points: 3,
          columns: ['timestamp', `${left} is … ${right}`, 'concurrent entries'],
          answer: [[vectorText(writerOf(left).clock), order, concurrent.join(', ')]],
          marking: '1 point for each correct box.',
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
        'When a node stores a new entry, written or received, it *pushes* it to each other node except the sender. Unless a step says otherwise, all pushes arrive in the order of sending, before the next step.',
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
          goal: `so that in the end *${lacks} lacks at least one entry, and both others store all entries.* ${silent} must not write.`,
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
      'An entry waits in a buffer until the node stores every entry that it depends on. Only then is it stored. After your last step comes *anti-entropy*, without losses: nodes tell each other the highest number that they store of each writer, and request what they lack.',
      'All nodes have *a fault*: for each writer, a node remembers the highest number among the entries that have reached it, stored or not. It requests entries only if it is told a higher number.',
    ],
    ending: 'anti-entropy',
    reason: (author, lacks) =>
      `${author}#1 is lost, and ${author}#2 stays in the buffer. ${lacks} has received number 2, and nobody reports a higher one, so ${lacks} never requests ${author}#1.`,
  }),
  faultTemplate('drops-what-waits', {
    title: 'Gossip without a buffer',
    verb: 'late',
    effect: 'is delayed. Later pushes overtake it',
    paragraphs: [
      'After your last step, the delayed pushes arrive, and so do the pushes that they cause. Then the run ends. There are no other messages.',
      'All nodes have *a fault*: a node discards an arriving entry unless it already stores every entry that this one depends on.',
    ],
    ending: 'the delayed pushes arrive',
    reason: (author, lacks) =>
      `${author}#2. Both of its pushes reach ${lacks} before ${author}#1 does, so ${lacks} discards them, and nobody sends it again.`,
  }),
];

export const gossip: LabTemplates = { trace, faults };
