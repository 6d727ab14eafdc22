/**
 * Question 15.13 of lab 15 (Raft): for each of two faults, the learner must give a schedule in which the fault breaks a
 * property of figure 3 of the Raft paper.
 */
import type { Check, Kept } from '#checkpoint';
import type { Explained, Leaders, Name } from '#given/lab-15-replicated-log';
import { witnessing, type Played } from '#labs/harness/checks/answering.ts';
import { readSteps } from '#labs/harness/checks/steps.ts';
import { linesOf, turnText } from '#labs/harness/raft-world/describe.ts';
import { recordingOf } from '#labs/harness/raft-world/recording.ts';
import { sharedLength, type RaftRun } from '#labs/harness/raft-world/run.ts';
import { isElected, receivedIn, turnsOf, type Turn } from '#labs/harness/raft-world/turns.ts';
import { FAULTS, playReference, THREE_SERVERS } from './faults.ts';

interface Asked extends Leaders {
  readonly fault: Explained;
}

interface Harm {
  readonly property: string;
  readonly text: (first: string, second: string) => string;
  /** Whether an election breaks the property, given an earlier turn of a leader. */
  readonly isDone: (earlier: Turn, election: Turn) => boolean;
}

const HARMS: Readonly<Record<Explained, Harm>> = {
  'forgets-vote': {
    property: 'Election Safety',
    text: (first, second) => `first ${first} and then ${second} is elected in the same term`,
    isDone: (earlier, { after }) => earlier.after.term === after.term,
  },
  'votes-for-any-log': {
    property: 'Leader Completeness',
    text: (first, second) =>
      `${second} is elected without an entry that the leader ${first} has committed`,
    isDone: ({ after: { term, log, commitIndex } }, { after }) =>
      term < after.term && sharedLength(log, after.log) < commitIndex,
  },
};
const EXPLAINED = Object.keys(HARMS) as readonly Explained[];

const STEPS_MAX = 5;
const EXAMPLES =
  'timeout s1, heartbeat s1, propose s1, stop s1, restart s1, split s1, heal, lose s1 s2, copy s1 s2';

/** The steps that an answer may use. A replay token contains indexes into this list. */
export const STEPS: readonly string[] = [
  'heal',
  'heartbeat',
  'propose',
  ...THREE_SERVERS.flatMap((name) => [
    ...['timeout', 'heartbeat', 'propose', 'stop', 'restart', 'split'].map(
      (verb) => `${verb} ${name}`,
    ),
    ...THREE_SERVERS.filter((other) => other !== name).flatMap((other) =>
      ['split', 'lose', 'copy'].map((verb) => `${verb} ${name} ${other}`),
    ),
  ]),
];

const isStep = (value: unknown): value is string => STEPS.some((step) => step === value);

const kept: Kept<unknown> = {
  write: (answer) =>
    Array.isArray(answer) && answer.every(isStep)
      ? answer.map((step) => STEPS.indexOf(step))
      : undefined,
  read: (numbers) => numbers.map((number) => STEPS[number]),
};

/** A refused vote changes no state, but it is the usual reason why a schedule shows nothing. */
const matters = (turn: Turn): boolean =>
  turn.before !== turn.after || receivedIn(turn, 'RequestVoteReply')?.voteGranted === false;

const playedIn = (run: RaftRun, { text, isDone }: Harm): Played => {
  const turns = turnsOf(run);
  const leading = turns.filter(({ after }) => after.role === 'leader');
  const elections = leading.filter(isElected);
  const harms = elections.flatMap((election) =>
    leading
      .filter((turn) => turn.place < election.place && isDone(turn, election))
      .map(({ node }) => text(node, election.node)),
  );
  const leaders = elections.map(({ node, after }) => `${node} is elected in term ${after.term}`);
  return {
    harms: [...new Set(harms)],
    outcome: leaders.join(', ') || 'no server is elected',
    trace: turns.filter(matters).map((turn) => ({ text: turnText(turn) })),
    events: linesOf(run),
  };
};

const runOf = (steps: readonly string[], planted?: string): RaftRun =>
  playReference({ size: THREE_SERVERS.length, steps }, () => planted as Explained | undefined);

export const explainCheck: Check = witnessing<Asked, readonly string[]>({
  id: '15.13',
  verb: 'explain',
  law: 'You can show in five steps why Raft needs a rule',
  points: 4,
  symbol: 'explain',
  subjects: 'servers',
  draw: ({ own }) =>
    EXPLAINED.map((fault) => {
      const [first, second] = own.shuffle(THREE_SERVERS) as [Name, Name];
      return { fault, first, second };
    }),
  argumentsOf: ({ fault, first, second }) => [fault, { first, second }],
  nameOf: ({ fault }) => fault,
  read: ({ fault }, answer) =>
    readSteps(answer, {
      isStep,
      stepsMax: STEPS_MAX,
      input: fault,
      examples: `${EXAMPLES}; this question allows only these kinds, with s1 to s3`,
    }),
  kept,
  faultsOf: ({ fault }) => ({ shown: fault, hidden: [] }),
  play: ({ fault }, steps, planted) => playedIn(runOf(steps, planted), HARMS[fault]),
  byHand: {
    verbs: STEPS.map((step) => step.split(' ')[0]!),
    examples: 'split s1, heal, lose s1 s2, copy s1 s2',
    stepsMax: STEPS_MAX,
    record: (_, steps, planted) => recordingOf(runOf(steps, planted)),
  },
  wish({ fault, first, second }) {
    const text = HARMS[fault].text(first, second);
    return { text, isMet: (harms) => harms.includes(text) };
  },
  question: ({ fault, first, second }) => ({
    lines: [
      ...(fault === EXPLAINED[0]
        ? [
            's1, s2 and s3 begin in term 0 with empty logs. A leader sends AppendEntries at once when it wins or gets a command, and appends no no-op. Messages arrive before the next step.',
            `The kinds of steps ("Schedules" in lookup.md): ${EXAMPLES}.`,
          ]
        : []),
      `${fault}: each server ${FAULTS[fault].does}.`,
      `Break ${HARMS[fault].property} in at most ${STEPS_MAX} steps: ${HARMS[fault].text(first, second)}.`,
    ],
  }),
  proves: '2 schedules, each played on correct servers and on faulty ones',
});
