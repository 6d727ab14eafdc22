/**
 * Check 12.9 of lab 12 (swarm consensus) asks the learner for steps that break agreement among agents that decide after
 * three of five votes. The check simulates the answer.
 */
import type { Check, TraceLine } from '#checkpoint';
import { printed, witnessing } from '#labs/harness/checks/answering.ts';
import { readSteps } from '#labs/harness/checks/steps.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';

export const AGENTS = ['ann', 'ben', 'cleo', 'dan'] as const;
const LIAR = 'mallory';
const MEMBERS = AGENTS.length + 1;
export const MAJORITY = Math.floor(MEMBERS / 2) + 1;
export const STEPS_MAX = 5;
const STEP = /^(?:show (a|b) (ann|ben|cleo|dan)|meet (ann|ben|cleo|dan) (?!\3)(ann|ben|cleo|dan))$/;

/** The two agents that must decide on a state. Only the first one may get it from mallory. */
type Accepting = readonly [first: string, second: string];

interface Asked {
  readonly a: Accepting;
  readonly b: Accepting;
}

export const isStep = (value: unknown): value is string =>
  typeof value === 'string' && STEP.test(value);

/** One agent: whose votes it has for each state, and what it did. */
interface Agent {
  readonly votes: { readonly a: Set<string>; readonly b: Set<string> };
  signed: 'a' | 'b' | undefined;
  accepted: 'a' | 'b' | undefined;
}

const STATES = ['a', 'b'] as const;

/** Runs the steps among agents that decide as soon as they have `votesMin` votes for a state. */
export const playSteps = (steps: readonly string[], votesMin: number) => {
  const agents = new Map<string, Agent>(
    AGENTS.map((name) => [
      name,
      { votes: { a: new Set(), b: new Set() }, signed: undefined, accepted: undefined },
    ]),
  );
  /** Lets this agent vote for the first state that it has received. */
  const sign = (name: string): void => {
    const agent = agents.get(name)!;
    agent.signed ??= STATES.find((state) => agent.votes[state].size > 0);
    if (agent.signed) agent.votes[agent.signed].add(name);
  };
  const events = steps.map((step): TraceLine => {
    const [, state, to, one, other] = STEP.exec(step)!;
    const names = state === undefined ? [one!, other!] : [to!];
    if (state === 'a' || state === 'b') agents.get(to!)!.votes[state].add(LIAR);
    const both = names.map((name) => agents.get(name)!);
    const join = (): void => {
      for (const each of STATES) {
        const all = both.flatMap(({ votes }) => [...votes[each]]);
        for (const { votes } of both) for (const voter of all) votes[each].add(voter);
      }
    };
    join();
    names.forEach(sign);
    join();
    for (const agent of both) {
      agent.accepted ??= STATES.find((each) => agent.votes[each].size >= votesMin);
    }
    const shown = names.map((name) => {
      const { votes, accepted } = agents.get(name)!;
      const counts = STATES.map((each) => `${votes[each].size} for ${each}`).join(' and ');
      return `${name} has ${counts}${accepted ? `, decides ${accepted}` : ''}`;
    });
    return { text: `${step}: ${shown.join('; ')}` };
  });
  return {
    events,
    agents,
    accepted: new Map([...agents].map(([name, { accepted }]) => [name, accepted])),
  };
};

const witnessCheck: Check = witnessing<Asked, readonly string[]>({
  id: '12.9',
  verb: 'explain',
  law: 'You can break agreement among agents for which a majority decides',
  points: 6,
  symbol: 'explain',
  subjects: 'agents',
  draw: ({ own }) => {
    const [one, two, three, four] = own.shuffle(AGENTS) as [string, string, string, string];
    return [{ a: [one, two], b: [three, four] }];
  },
  argumentsOf: (asked) => [asked],
  read: (_, answer) =>
    readSteps(answer, {
      isStep,
      stepsMax: STEPS_MAX,
      input: printed(answer),
      examples: '"show a ann" or "meet ann ben"',
    }),
  faultsOf: () => ({ shown: 'majority-decides', hidden: [] }),
  play(_, steps, fault) {
    const votesMin = fault === undefined ? quorumOf(MEMBERS).votesMin : MAJORITY;
    const { events, accepted } = playSteps(steps, votesMin);
    const words = [...accepted].flatMap(([name, state]) =>
      state ? [`${name} decides ${state}`] : [],
    );
    const isSplit = new Set([...accepted.values()].filter(Boolean)).size > 1;
    return {
      harms: isSplit ? words : [],
      outcome: words.join(', ') || 'nobody decides',
      trace: events,
      events,
    };
  },
  wish: ({ a, b }) => ({
    text: `${a.join(' and ')} decide a, ${b.join(' and ')} decide b, and mallory gives a only to ${a[0]}, and b only to ${b[0]}`,
    isMet: (harms, steps) =>
      a.every((name) => harms.includes(`${name} decides a`)) &&
      b.every((name) => harms.includes(`${name} decides b`)) &&
      steps.every(
        (step) => !step.startsWith('show') || [`show a ${a[0]}`, `show b ${b[0]}`].includes(step),
      ),
  }),
  question: ({ a, b }) => ({
    lines: [
      `mallory is Byzantine, and has signed two states of one version, a and b. There are four honest agents: ${AGENTS.join(', ')}.`,
      `They decide on a state as soon as they have ${MAJORITY} votes for it, because that is a majority of ${MEMBERS}.`,
      `Write at most ${STEPS_MAX} steps, after which ${a.join(' and ')} decide a, and ${b.join(' and ')} decide b.`,
      `mallory may give a only to ${a[0]}, and b only to ${b[0]}.`,
      '  "show a ann"     mallory gives the state a to ann, with her own vote for it',
      '  "meet ann ben"   both get all states and votes that the other one has',
      'An honest agent votes for the first state that it gets. If it votes in a meeting, the other one gets this vote too.',
    ],
  }),
  proves: 'one Byzantine member of five splits a majority, and cannot split a quorum of 4',
});

/**
 * Wraps `witnessCheck`. For an invalid step, the finding refers to the question, which lists the steps, and not to the
 * lab page.
 */
export const explainCheck: Check = {
  ...witnessCheck,
  judge(input, answer) {
    const found = witnessCheck.judge(input, answer);
    return found?.diagnosis === 'witness-no-step'
      ? { ...found, because: 'question 12.9 lists the steps that there are' }
      : found;
  },
};
