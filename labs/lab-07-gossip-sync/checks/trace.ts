/**
 * Check 07.12 of lab 07 (gossip sync) is a question about a run with a partition. The learner gives the version vector
 * of each node at the end, and the causal order of two entries.
 */
import type { Check } from '#checkpoint';
import type { Random } from '#reference/sim/random.ts';
import { comparing, fields, printed, type Part } from '#labs/harness/checks/answering.ts';
import type { Counters, WorldRun } from '#labs/harness/gossip-world/run.ts';
import type { Name, Step } from '#labs/harness/gossip-world/step.ts';
import { THREE_NODES, playThreeNodes } from '#labs/harness/gossip-world/three-nodes.ts';
import { clockText } from '#labs/harness/gossip-world/describe-event.ts';

interface TraceQuestion {
  readonly steps: readonly Step[];
  readonly left: string;
  readonly right: string;
}

/**
 * Draws a schedule in which one node is cut off for a while. Entries are written before, during and after that time.
 */
const drawTrace = (random: Random): TraceQuestion => {
  const [alone, other, third] = random.shuffle(THREE_NODES) as [Name, Name, Name];
  const steps: Step[] = [
    `write ${other}`,
    `part ${alone} ${other}`,
    `part ${alone} ${third}`,
    `write ${alone}`,
    `write ${random.pick([other, third])}`,
    ...(random.next() < 0.5 ? [`write ${alone}` as const] : []),
    `meet ${alone} ${random.pick([other, third])}`,
    `write ${random.pick(THREE_NODES)}`,
    `part ${other} ${third}`,
    `write ${third}`,
  ];
  const written = THREE_NODES.flatMap((name) =>
    steps.filter((step) => step === `write ${name}`).map((_, index) => `${name}#${index + 1}`),
  );
  const [left, right] = random.shuffle(written) as [string, string];
  return { steps, left, right };
};

/** Whether `early` is in the causal history of `late`. */
const isBefore = ({ written }: WorldRun, early: string, late: string): boolean => {
  const links = written[late]?.links ?? [];
  return (
    links.includes(early) || links.some((link) => isBefore({ written } as WorldRun, early, link))
  );
};

const orderIn = (past: WorldRun, left: string, right: string): string => {
  if (isBefore(past, left, right)) return 'before';
  return isBefore(past, right, left) ? 'after' : 'concurrent';
};

/** Formats a version vector from the learner's answer, without counters of 0. Any other value is printed as it is. */
const shown = (clock: unknown): string => {
  const counts = Object.entries(fields(clock));
  const isClock =
    typeof clock === 'object' && counts.every(([, count]) => typeof count === 'number');
  if (!isClock || clock === null) return printed(clock);
  return clockText(Object.fromEntries(counts.filter(([, count]) => count !== 0)) as Counters);
};

const clockPart = (node: Name, clock: unknown, right: Counters): Part => {
  const saw = shown(clock);
  const counts = fields(clock);
  const wrong = THREE_NODES.find((author) => (counts[author] ?? 0) !== (right[author] ?? 0));
  return {
    isRight: saw === clockText(right),
    diagnosis: 'trace-clock-wrong',
    headline: `Your version vector for ${node} is wrong`,
    saw: `${node} ${saw}`,
    expected: `a different counter for ${wrong ?? 'its authors'}`,
    because: 'a node stores the entries of all nodes that it has been able to reach',
  };
};

export const traceCheck: Check = comparing({
  id: '07.12',
  verb: 'trace',
  law: 'You can say who stores what at the end, and how two entries are ordered',
  points: 5,
  symbol: 'trace',
  form: { clocks: { '*': { '*': 'number' } }, order: 'string' },
  draw: ({ own }) => [drawTrace(own)],
  argumentsOf: (question) => [question],
  inputText: ({ steps }) => steps.join(', '),
  partsOf({ steps, left, right }, { clocks, order }) {
    const past = playThreeNodes(steps);
    return [
      ...THREE_NODES.map((node) => clockPart(node, fields(clocks)[node], past.end[node]!.clock)),
      {
        isRight: order === orderIn(past, left, right),
        diagnosis: 'trace-order-wrong',
        headline: `Your order of ${left} and ${right} is wrong`,
        saw: printed(order),
        expected: 'their causal order: before, after or concurrent',
        because: 'an entry is before another if the author of the other stored it when writing',
      },
    ];
  },
  question: ({ steps, left, right }) => ({
    lines: [
      'ann, ben and cleo are connected. Then, one after the other:',
      ...steps.map((step) => `  ${step}`),
      'What are the three version vectors at the end?',
      `And is ${left} before ${right}, after it, or are they concurrent?`,
    ],
  }),
  proves: 'one schedule with a partition, drawn for you',
});
