/**
 * Check 09.10 of lab 09 (merge and quarantine) is a question. The learner writes steps after which nodes disagree if
 * the first conflicting entry to arrive wins. The check simulates these steps.
 */
import type { Check, TraceLine } from '#checkpoint';
import { printed, witnessing } from '#labs/harness/checks/answering.ts';
import { readSteps } from '#labs/harness/checks/steps.ts';
import type { Split } from '#given/lab-09-merge-quarantine';
import type { Random } from '#reference/sim/random.ts';

const NODES = ['ann', 'ben', 'cleo'] as const;
const RIVALS = ['a', 'b'] as const;
const STEPS_MAX = 5;
const STEP = /^(?:give (a|b) (ann|ben|cleo)|meet (ann|ben|cleo) (?!\3)(ann|ben|cleo))$/;

const isStep = (value: unknown): value is string => typeof value === 'string' && STEP.test(value);

/** The entries of each node, in the order of their arrival. */
type Held = ReadonlyMap<string, readonly string[]>;

const after = (held: Held, step: string): Held => {
  const [, entry, to, one, other] = STEP.exec(step)!;
  const join = (node: string, more: readonly string[]) =>
    [node, [...new Set([...held.get(node)!, ...more])]] as const;
  return new Map([
    ...held,
    ...(entry === undefined
      ? [join(one!, held.get(other!)!), join(other!, held.get(one!)!)]
      : [join(to!, [entry])]),
  ]);
};

const NOTHING: Held = new Map(NODES.map((node) => [node, []]));

const FAULT = 'first-one-counts';

/**
 * Describes the nodes that lack an entry. Such nodes can disagree under any rule, so they prove nothing about this
 * rule.
 */
const lacking = (held: Held): readonly string[] =>
  [...held].flatMap(([node, entries]) => {
    const lost = RIVALS.filter((rival) => !entries.includes(rival));
    return lost.length > 0 ? [`${node} lacks ${lost.join(' and ')}`] : [];
  });

const conditionsOf = ({ node, second, apart }: Split): string =>
  `mallory gives one entry to ${node}, one to ${second}, and nothing more. ${node} and ${apart} never meet`;

const witnessCheck: Check = witnessing<Split, readonly string[]>({
  id: '09.10',
  verb: 'explain',
  law: 'You can make nodes disagree if the first to arrive wins',
  points: 6,
  symbol: 'explain',
  subjects: 'nodes',
  draw: ({ own }: { readonly own: Random }) => {
    const [node, second, third] = own.shuffle(NODES) as [string, string, string];
    return [{ node, entry: own.pick(RIVALS), second, apart: own.pick([second, third]) }];
  },
  argumentsOf: (asked) => [asked],
  read: (_, answer) =>
    readSteps(answer, {
      isStep,
      stepsMax: STEPS_MAX,
      input: printed(answer),
      examples: '"give a ann" or "meet ann ben"',
    }),
  faultsOf: () => ({ shown: FAULT, hidden: [] }),
  play(_, steps, fault) {
    let held = NOTHING;
    const events = steps.map((step): TraceLine => {
      held = after(held, step);
      const each = NODES.map((node) => `${node} has ${held.get(node)!.join(' ') || 'nothing'}`);
      return { text: `${step}: ${each.join(', ')}` };
    });
    const shown = { outcome: 'all three nodes count the same entry', trace: events, events };
    // If each node has both entries, all nodes agree under a rule that ignores the order of arrival.
    if (fault === undefined) return { ...shown, harms: lacking(held) };
    const counting = NODES.map((node) => held.get(node)![0]!);
    const isAlike = new Set(counting).size === 1;
    return {
      ...shown,
      harms: isAlike ? [] : NODES.map((node, place) => `${node} counts ${counting[place]}`),
    };
  },
  wish: (asked) => ({
    text: `only ${asked.node} counts ${asked.entry}. ${conditionsOf(asked)}`,
    isMet: (harms, steps) => {
      const { node, entry, second, apart } = asked;
      const given = steps.filter((step) => step.startsWith('give')).map((step) => step.slice(7));
      return (
        NODES.every((each) => harms.includes(`${each} counts ${entry}`) === (each === node)) &&
        given.sort().join() === [node, second].sort().join() &&
        !steps.some((step) => [`meet ${node} ${apart}`, `meet ${apart} ${node}`].includes(step))
      );
    },
  }),
  question: (asked) => ({
    lines: [
      'mallory has signed two conflicting entries, a and b. There are three nodes: ann, ben and cleo. On each, the entry that came first counts.',
      `Write at most ${STEPS_MAX} steps. At the end, all three nodes must have both entries.`,
      `But only ${asked.node} counts ${asked.entry}. The two others count ${asked.entry === 'a' ? 'b' : 'a'}.`,
      `${conditionsOf(asked)}.`,
      '  "give a ann"     mallory gives the entry a to ann',
      '  "meet ann ben"   both get what they lack, in the order in which the other one got it',
    ],
  }),
  proves: 'three nodes with the same entries, which disagree if the order decides',
});

/**
 * `witnessCheck` with its own feedback. If a node lacks an entry, the feedback says so, because the rule is then not at
 * fault.
 */
export const explainCheck: Check = {
  ...witnessCheck,
  inputText: (asked) => conditionsOf(asked as Split),
  judge(input, answer) {
    const found = witnessCheck.judge(input, answer);
    if (found?.diagnosis === 'witness-no-step') {
      return {
        ...found,
        because: 'question 09.10 lists the steps that there are',
      };
    }
    if (found?.diagnosis !== 'witness-too-strong') return found;
    return {
      ...found,
      input: printed(answer),
      headline: 'A node lacks an entry at the end',
      expected: 'all three nodes have a and b at the end',
      because: 'only nodes with the same entries can show that the order decides',
    };
  },
};
