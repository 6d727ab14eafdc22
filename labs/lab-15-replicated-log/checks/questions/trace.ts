/**
 * Question 15.12 of lab 15 (Raft): given the logs of five servers, the learner must tell how many votes each would get,
 * and what a new leader does to a follower's log.
 */
import type { Check } from '#checkpoint';
import type { Name, Terms, TraceQuestion } from '#given/lab-15-replicated-log';
import { comparing, fields, printed, type Part } from '#labs/harness/checks/answering.ts';
import { statesOf } from '#labs/harness/raft-world/states.ts';
import { SERVERS } from '#labs/harness/raft-world/step.ts';
import type { Random } from '#reference/sim/random.ts';
import { playReference } from './faults.ts';

type Logs = TraceQuestion['logs'];

const TERMS = 5;
const MAJORITY = 3;

const isBehind = (left: Terms, right: Terms): boolean =>
  (left.at(-1)! - right.at(-1)! || left.length - right.length) < 0;

const electable = (logs: Logs): readonly Name[] =>
  SERVERS.filter(
    (name) => SERVERS.filter((voter) => !isBehind(logs[name], logs[voter])).length >= MAJORITY,
  );

/** The number of entries of `log` that `other` lacks. */
const beyond = (log: Terms, other: Terms): number =>
  log.filter((term, place) => term !== other[place]).length;

/**
 * Generates logs that Raft can produce: each term has a leader that can win, and a prefix of its log reaches some
 * followers.
 */
const drawLogs = (random: Random): Logs => {
  const logs: Record<Name, Terms> = { s1: [1], s2: [1], s3: [1], s4: [1], s5: [1] };
  for (let term = 1; term <= TERMS; term++) {
    const leader = random.pick(electable(logs));
    logs[leader] = [...logs[leader], ...random.pick([[term], [term, term]])];
    for (const follower of random.shuffle(SERVERS).slice(0, random.integer(3))) {
      const sent = logs[leader].slice(0, logs[leader].length - random.integer(2));
      if (beyond(sent, logs[follower]) > 0) logs[follower] = sent;
    }
  }
  return logs;
};

/** The follower's log is longer than the leader's and yet less up-to-date, so length alone gives wrong answers. */
const drawTrace = (random: Random): TraceQuestion => {
  const logs = drawLogs(random);
  const questions = electable(logs).flatMap((leader) =>
    SERVERS.filter(
      (name) => logs[name].length > logs[leader].length && isBehind(logs[name], logs[leader]),
    ).map((follower) => ({ logs, term: TERMS, leader, follower })),
  );
  return questions.length > 0 ? random.pick(questions) : drawTrace(random);
};

const statesAfter = (logs: Logs, ...steps: string[]): ReturnType<typeof statesOf> =>
  statesOf(playReference({ size: SERVERS.length, logs: SERVERS.map((name) => logs[name]), steps }));

const votesPart = (logs: Logs, candidate: Name, votes: unknown): Part => {
  const states = Object.values(statesAfter(logs, `timeout ${candidate}`));
  return {
    isRight: votes === states.filter(({ votedFor }) => votedFor === candidate).length,
    diagnosis: 'trace-votes-wrong',
    headline: `Your number of votes for ${candidate} is wrong`,
    saw: `votes.${candidate}: ${printed(votes)}`,
    expected: 'a number from 1 to 5, which includes its own vote',
    because: 'a server refuses its vote if its own log is more up-to-date (section 5.4.1)',
  };
};

const logLines = (logs: Logs): readonly string[] =>
  SERVERS.map((name) => `${name} [${logs[name].join(' ')}]`);

export const traceCheck: Check = comparing<TraceQuestion>({
  id: '15.12',
  verb: 'trace',
  law: 'You can say who gets which votes, and what becomes of a log',
  points: 4,
  symbol: 'trace',
  form: { votes: { '*': 'number' }, deleted: 'number', log: ['number'] },
  draw: ({ own }) => [drawTrace(own)],
  argumentsOf: (question) => [question],
  inputText: ({ logs }) => logLines(logs).join(' '),
  partsOf({ logs, leader, follower }, { votes, deleted, log }) {
    const after = statesAfter(logs, `timeout ${leader}`, `propose ${leader}`)[follower]!.log;
    return [
      ...SERVERS.map((name) => votesPart(logs, name, fields(votes)[name])),
      {
        isRight: deleted === beyond(logs[follower], after),
        diagnosis: 'trace-deleted-wrong',
        headline: `Your number of entries that ${follower} deletes is wrong`,
        saw: `deleted: ${printed(deleted)}`,
        expected: `the number of entries that ${follower} loses when ${leader} leads`,
        because:
          'a follower deletes the first conflicting entry and all that follow it (section 5.3)',
      },
      {
        isRight: JSON.stringify(log) === JSON.stringify(after),
        diagnosis: 'trace-log-wrong',
        headline: `Your final log for ${follower} is wrong`,
        saw: `log: ${printed(log)}`,
        expected: `a list of terms, the last for the new entry of ${leader}`,
        because:
          'an election begins a new term, and an entry keeps the term in which it was created',
      },
    ];
  },
  question: ({ logs, term, leader, follower }) => ({
    lines: [
      `Five followers are in term ${term}, and every message arrives. Their logs, as the terms of the entries:`,
      ...logLines(logs).map((line) => `  ${line}`),
      'votes: for each server, suppose that it alone times out now. How many votes does it get, with its own?',
      `It is ${leader} that times out. It wins, appends exactly one entry, and replicates it to all.`,
      `deleted: how many of its entries does ${follower} lose?`,
      `log: what is the log of ${follower} at the end?`,
    ],
  }),
  proves: 'five elections and one repaired log, drawn for you',
});
