/**
 * The questions of exam version 1 for lab 15 (Raft): votes and the repair of a log, and schedules that show why Raft
 * needs one of its rules.
 */
import type { Explained, Leaders, Terms, Trace, TraceQuestion } from '#given/lab-15-replicated-log';
import { statesOf, type ServerState } from '#labs/harness/raft-world/states.ts';
import { SERVERS } from '#labs/harness/raft-world/step.ts';
import { explainCheck } from '#labs/lab-15-replicated-log/checks/questions/explain.ts';
import {
  playReference,
  THREE_SERVERS,
} from '#labs/lab-15-replicated-log/checks/questions/faults.ts';
import { traceCheck } from '#labs/lab-15-replicated-log/checks/questions/trace.ts';
import type { Cells } from '../../content.ts';
import {
  chip,
  schedulePart,
  table,
  timeline,
  type LabTemplates,
  type Template,
  type ValueOf,
} from '../template.ts';

const logText = (log: Terms): string => `[${log.join(' ')}]`;

const trace: Template<TraceQuestion, ValueOf<Trace>> = {
  check: traceCheck,
  suits({ logs }) {
    const all = Object.values(logs);
    const isLengthNeeded = all.some((one) =>
      all.some((other) => one.at(-1) === other.at(-1) && one.length < other.length),
    );
    return isLengthNeeded && all.flat().length === 20;
  },
  pose({ logs, term, leader, follower }, { votes, deleted, log }) {
    const statesAfter = (...steps: string[]): readonly ServerState[] =>
      Object.values(
        statesOf(
          playReference({ size: SERVERS.length, logs: SERVERS.map((name) => logs[name]), steps }),
        ),
      );
    return {
      title: 'Elections and log repair in Raft',
      minutes: 7,
      paragraphs: [
        `Five Raft servers are followers in term ${term}. The table shows their logs, from the oldest entry to the newest. Each entry is written as the term in which a leader created it. Every message arrives.`,
        'A server that *times out* begins the next term, votes for itself, and asks all others for their votes. A server refuses only if its own log is *more up-to-date* than the candidate’s: it ends with a higher term, or it ends with the same term and is longer.',
        'When a leader replicates its log, a follower keeps the longest prefix that both logs share, deletes its other entries, and copies the rest of the leader’s log.',
      ],
      figure: table(
        ['server', 'log'],
        SERVERS.map((name) => [name, logText(logs[name])]),
      ),
      parts: [
        {
          ask: 'For each server, suppose that it alone times out now. How many votes does it get, including its own? Do not stop counting at a majority.',
          points: 5,
          columns: SERVERS,
          answer: [SERVERS.map((name) => `${votes[name]}`)],
          marking: '1 point for each right number.',
        },
        {
          ask: `Begin again from the table. ${leader} times out, wins, appends exactly one entry, and replicates its log to all. What happens to the log of ${follower}?`,
          points: 3,
          columns: [`number of entries that ${follower} deletes`, `log of ${follower} at the end`],
          answer: [[`${deleted}`, logText(log)]],
          marking:
            '1 point for the number. 2 points for the log, or 1 if only its last entry is wrong or missing.',
        },
      ],
      run: timeline('Each election begins from the first row.', SERVERS, [
        { text: 'the logs', states: SERVERS.map((name) => chip(logText(logs[name]))) },
        ...SERVERS.map((name) => ({
          text: `${name} times out`,
          states: statesAfter(`timeout ${name}`).map(({ votedFor }) =>
            votedFor === name ? chip(`votes for ${name}`, true) : chip(`refuses ${name}`),
          ),
        })),
        {
          text: `${leader} wins and replicates`,
          states: statesAfter(`timeout ${leader}`, `propose ${leader}`).map((state) =>
            chip(logText(state.log)),
          ),
        },
      ]),
    };
  },
};

interface Roles extends Leaders {
  readonly third: string;
}

interface FaultWords {
  /** Completes "All servers have a fault: ...". */
  readonly does: string;
  readonly goal: string;
  readonly schedules: Cells;
  readonly half: string;
  readonly reason: string;
}

const STEPS = table(
  ['step', 'what it does'],
  [
    [
      '*timeout X*',
      'If X is not a leader, it adds 1 to its term, votes for itself, and asks for votes once. With 2 votes it is elected.',
    ],
    [
      '*propose X*',
      'If X is a leader, it appends an entry and sends its log. It commits the entry if a follower copies it.',
    ],
    ['*restart X*', 'X becomes a follower. A correct server keeps its term, vote and log.'],
    [
      '*isolate X*',
      'From now on, messages to and from X are lost. This replaces any earlier “isolate”.',
    ],
    ['*heal*', 'The isolation ends.'],
  ],
);

const stateText = ({ role, term, votedFor, log, commitIndex }: ServerState): string =>
  `${role}, term ${term}, ${votedFor ? `voted ${votedFor}` : 'no vote'}` +
  (log.length > 0 ? `, log ${logText(log)}` : '') +
  (commitIndex > 0 ? ' committed' : '');

const faultTemplate = (
  fault: Explained,
  wordsOf: (roles: Roles) => FaultWords,
): Template<Leaders & { readonly fault: Explained }, readonly string[]> => ({
  check: explainCheck,
  suits: (asked) => asked.fault === fault,
  pose({ first, second }, answer) {
    const third = THREE_SERVERS.find((name) => name !== first && name !== second)!;
    const { does, reason, ...task } = wordsOf({ first, second, third });
    const steps = answer.map((step) => step.replace('split', 'isolate'));
    return {
      title: 'Raft without one of its rules',
      minutes: 10,
      paragraphs: [
        'The Raft servers s1, s2 and s3 begin as followers in term 0, with empty logs. Only “timeout” and “propose” cause messages. Only “isolate” loses messages. All others, and their replies, arrive before the next step.',
        'A server rejects messages of a lower term. If it sees a higher term, it becomes a follower in that term. A correct server votes once in each term, for the first candidate whose log is at least as up-to-date as its own (by last term, then by length).',
        `All servers have *a fault*: ${does}.`,
      ],
      figure: STEPS,
      parts: [
        schedulePart({ ...task, steps }),
        {
          ask: 'Run your steps on correct servers. Which server answers a request differently, and why?',
          points: 2,
          answer: [[reason]],
          marking:
            '1 point for a server that fits the student’s steps, and 1 point for the reason, in any words.',
        },
      ],
      run: timeline(
        'The faulty servers after each step.',
        THREE_SERVERS,
        steps.map((text, place) => {
          const run = playReference(
            { size: THREE_SERVERS.length, steps: answer.slice(0, place + 1) },
            () => fault,
          );
          const states = Object.values(statesOf(run)).map((state) =>
            chip(stateText(state), state.role === 'leader'),
          );
          return { time: `${place + 1}`, text, states };
        }),
      ),
    };
  },
});

const faults = [
  faultTemplate('forgets-vote', ({ first, second, third }) => ({
    does: 'in a restart, they forget that they have voted',
    goal: `in which *first ${first} and then ${second} is elected, both in the same term.*`,
    schedules: [
      [`restart ${third}`, `isolate ${first}`],
      [`restart ${third}`, 'heal'],
      [`restart ${first}`, `isolate ${third}`],
      [`restart ${first}`, 'heal'],
    ]
      .flatMap((middle) => [middle, middle.toReversed()])
      .map((middle) => [`isolate ${second}`, `timeout ${first}`, ...middle, `timeout ${second}`]),
    half: `${first} is elected while ${second} is isolated, and ${first} or ${third} then restarts before “timeout ${second}”`,
    reason: `The restarted server, here ${third}, refuses its vote to ${second}, because it remembers its vote for ${first} in term 1.`,
  })),
  faultTemplate('votes-for-any-log', ({ first, second, third }) => ({
    does: 'they do not compare logs when they vote',
    goal: `in which *${first} commits an entry, and later ${second} is elected without it.*`,
    schedules: ['heal', `isolate ${first}`, `isolate ${third}`].map((step) => [
      `timeout ${first}`,
      `isolate ${second}`,
      `propose ${first}`,
      step,
      `timeout ${second}`,
    ]),
    half: `${first} commits an entry while ${second} is isolated, and ${second} times out later`,
    reason: `${first} or ${third}, unless it is isolated, refuses its vote to ${second}, because its own log has the entry and is more up-to-date.`,
  })),
];

export const raft: LabTemplates = { trace, faults };
