/**
 * Question 15.14 of lab 15 (Raft): from the states of three servers after each step, the learner must tell which server
 * has a fault, and which fault it is.
 */
import type { Check, TraceLine } from '#checkpoint';
import type { Culprit, DebugQuestion, Fault, Name, Transition } from '#given/lab-15-replicated-log';
import { comparing, printed } from '#labs/harness/checks/answering.ts';
import { statesOf, type ServerState } from '#labs/harness/raft-world/states.ts';
import type { Random } from '#reference/sim/random.ts';
import { FAULTS, playReference, THREE_SERVERS } from './faults.ts';

export interface Case extends Culprit {
  readonly cluster: DebugQuestion['cluster'];
  /** The first leader, its successor, and the server that votes for both. */
  readonly roles: readonly [Name, Name, Name];
  readonly restarted: Name;
}

/**
 * The initial logs, in the order of `roles`. As in figure 8 of the Raft paper, the first leader correctly overwrites an
 * entry of a later term than its own entries.
 */
const LOGS = [[1, 1, 1], [1, 2], [1]] as const;

const stepsOf = ({ roles: [leader, successor], restarted }: Case): readonly string[] => [
  `timeout ${leader}`,
  `split ${leader}`,
  `propose ${leader}`,
  `timeout ${successor}`,
  `restart ${restarted}`,
  'heal',
  `heartbeat ${leader}`,
];

/** Plants the fault at a server at which the steps show it. */
const drawCase = (random: Random, cluster: Case['cluster'], fault: Fault): Case => {
  const roles = random.shuffle(THREE_SERVERS) as [Name, Name, Name];
  const [leader, successor, voter] = roles;
  const restarted = random.pick([successor, voter]);
  const servers: Record<Fault, Name> = {
    'forgets-vote': restarted,
    'votes-for-any-log': successor,
    'ignores-reply-term': leader,
    'keeps-conflicts': successor,
    'commits-alone': leader,
    'commits-old-term': random.pick([leader, successor]),
  };
  return { cluster, roles, restarted, fault, server: servers[fault] };
};

const historyOf = (planted: Case): readonly Transition[] => {
  const steps = stepsOf(planted);
  const logs = THREE_SERVERS.map((name) => LOGS[planted.roles.indexOf(name)]!);
  const run = playReference({ size: logs.length, logs, steps }, (name) =>
    name === planted.server ? planted.fault : undefined,
  );
  const ends = [...run.events.flatMap(({ on }, place) => (on === 'step' ? place : [])), Infinity];
  const states = ends.map((end) => statesOf({ ...run, events: run.events.slice(0, end) }));
  return steps.map((step, place) => ({ step, before: states[place]!, after: states[place + 1]! }));
};

const stateLine = (
  name: Name,
  { role, term, votedFor, commitIndex, log }: ServerState,
): TraceLine => ({
  text: `  ${name} ${role} t=${term} v=${votedFor ?? '-'} c=${commitIndex} [${log.join(' ')}]`,
  nodes: [name],
});

/** The server that acts is shown also if it stays the same, so that the presence of its line gives nothing away. */
const linesOf = ({ step, before, after }: Transition): readonly TraceLine[] => [
  { text: `(${step})` },
  ...THREE_SERVERS.flatMap((name) => {
    const line = stateLine(name, after[name]!);
    const acts = step.endsWith(name) && !step.startsWith('split');
    return acts || line.text !== stateLine(name, before[name]!).text ? line : [];
  }),
];

const LEGEND = [
  'Under each step are the states after its messages have arrived: role, term (t), votedFor (v), commitIndex (c), and the terms in the log. A server that is left out has not changed. A new leader repairs logs at once, and appends no no-op.',
];
const ASKS = [
  'In each of two clusters, one server has one fault. Which server, and which fault?',
  ...Object.entries(FAULTS).map(([name, { does }]) => `  ${name}: ${does}`),
];

export const debugCheck: Check = comparing<Case>({
  id: '15.14',
  verb: 'debug',
  law: 'You can tell from its states which server is at fault, and how',
  points: 4,
  symbol: 'debug',
  form: { server: 'string', fault: 'string' },
  draw({ own }) {
    const [first, second] = own.shuffle(Object.keys(FAULTS)) as [Fault, Fault];
    return [drawCase(own, 'first', first), drawCase(own, 'second', second)];
  },
  argumentsOf: (planted): [DebugQuestion] => [
    { cluster: planted.cluster, history: historyOf(planted) },
  ],
  nameOf: ({ cluster }) => cluster,
  inputText: ({ cluster }) => `the ${cluster} cluster of question 15.14`,
  partsOf: (planted, { server, fault }) => [
    {
      isRight:
        THREE_SERVERS.some((name) => name === server) &&
        Object.keys(FAULTS).some((name) => name === fault),
      diagnosis: 'debug-no-culprit',
      headline: `The answer for the ${planted.cluster} cluster must name a server and a fault`,
      saw: `server: ${printed(server)}, fault: ${printed(fault)}`,
      expected: 's1, s2 or s3, and one of the faults that the question lists',
      because: 'an answer for a cluster has two fields: server and fault',
    },
    {
      // Both fields get one verdict, so that they cannot be guessed one after the other.
      isRight: server === planted.server && fault === planted.fault,
      diagnosis: 'debug-culprit-wrong',
      headline: `The ${planted.cluster} cluster has another fault, or has it at another server`,
      saw: printed([server, fault]),
      expected: 'the server and the fault that explain every line',
      because: 'the first state that figure 2 does not allow belongs to the faulty server',
    },
  ],
  question(planted) {
    const history = historyOf(planted);
    return {
      lines: planted.cluster === 'first' ? ASKS : LEGEND,
      events: [
        { text: `The ${planted.cluster} cluster` },
        ...THREE_SERVERS.map((name) => stateLine(name, history[0]!.before[name]!)),
        ...history.flatMap(linesOf),
      ],
    };
  },
  proves: 'two clusters of three, each with one planted fault, drawn for you',
});
