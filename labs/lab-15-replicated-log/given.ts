/**
 * Given in lab 15 (replicated log): a Raft cluster for your own tests, and the types of the answers in `answers.ts`.
 */
import type { CreateRaft, CreateService } from '#contracts/raft.ts';
import { statesOf, type ServerState } from '#labs/harness/raft-world/states.ts';

/** A log as the terms of its entries: `[1, 1, 2]`. */
export type Terms = readonly number[];

/** The state of each server, by name: `role`, `term`, `votedFor`, `commitIndex`, and `log` as terms. */
export type States = Readonly<Record<string, ServerState>>;

/** The initial setup of a cluster for your own tests. */
export interface TestCluster {
  /**
   * The stored log of each server, for at most five servers. All servers begin in the highest term in these logs. The
   * default is three empty logs.
   */
  readonly logs?: readonly Terms[];
  /** Your service, which the steps of clients need. */
  readonly service?: CreateService;
}

/**
 * Matches the fields that the grader's traces show, and that `playSchedule` removes. A learner's test may quote a whole
 * line, so the lines must keep their short form.
 */
const DETAILS = /, (?:lastLog(?:Index|Term)|prevLogTerm|leaderCommit|conflict(?:Index|Term)) [-\w.]+(?=[,)])/g;

/**
 * Runs steps on servers that use your Raft: see "Schedules" in lookup.md. Returns the states at the end, and one line
 * for each event. It checks no property, and throws if a step is unknown or the run cannot continue.
 */
export const playSchedule = async (
  raft: CreateRaft,
  steps: readonly string[],
  { logs = [[], [], []], service }: TestCluster = {},
): Promise<{ readonly states: States; readonly trace: readonly string[] }> => {
  // The simulator needs `node:util`, which graded code does not have, so it is loaded only here.
  const { play } = await import('#labs/harness/raft-world/play.ts');
  const { linesOf } = await import('#labs/harness/raft-world/describe.ts');
  const run = play({ size: logs.length, logs, steps, seed: 'test' }, () => ({ raft, ...(service && { service }) }));
  const unusable = run.events.find((event) => event.on === 'unusable');
  if (unusable) throw new Error(`${unusable.node}: ${unusable.saw}; expected ${unusable.expected}`);
  if (run.endless) throw new Error('the servers never stop sending');
  return { states: statesOf(run), trace: linesOf(run).map(({ text }) => text.replaceAll(DETAILS, '')) };
};

/** The name of a server. Questions 15.13 and 15.14 have only the first three. */
export type Name = 's1' | 's2' | 's3' | 's4' | 's5';

/** Question 15.12: five followers in `term`. Its second half is about `leader` and `follower`. */
export interface TraceQuestion {
  readonly logs: { readonly [server in Name]: Terms };
  readonly term: number;
  readonly leader: Name;
  readonly follower: Name;
}

interface Traced {
  /** The number of votes that each server gets if it alone times out, including its own. */
  readonly votes: { readonly [server in Name]: number };
  /** The number of entries that the follower loses. */
  readonly deleted: number;
  /** The follower's log at the end. */
  readonly log: Terms;
}

/** The answer to question 15.12, or a function that gets the question and returns the answer. */
export type Trace = Traced | ((question: TraceQuestion) => Traced);

/** A step that question 15.13 allows. lookup.md explains each kind under "Schedules". */
export type Step =
  | 'heal'
  | 'heartbeat'
  | 'propose'
  | `${'timeout' | 'heartbeat' | 'propose' | 'stop' | 'restart' | 'split'} ${Name}`
  | `${'split' | 'lose' | 'copy'} ${Name} ${Name}`;

/** The faults of question 15.13. */
export type Explained = 'forgets-vote' | 'votes-for-any-log';

/** The two servers that must become leader in a schedule of question 15.13, in this order. */
export interface Leaders {
  readonly first: Name;
  readonly second: Name;
}

type Schedules = { readonly [fault in Explained]: readonly Step[] };

/**
 * The answer to question 15.13: at most five steps for each fault. If the answer is a function, it is called once for
 * each fault. It returns the steps for this fault, or the steps for both by name.
 */
export type Explain = Schedules | ((fault: Explained, asked: Leaders) => readonly Step[] | Schedules);

/** The faults of question 15.14. The question says what each one does. */
export type Fault = Explained | 'ignores-reply-term' | 'keeps-conflicts' | 'commits-alone' | 'commits-old-term';

/** The server with a fault, and the fault. */
export interface Culprit {
  readonly server: Name;
  readonly fault: Fault;
}

/** One step, with the states before it and after all of its messages have arrived. */
export interface Transition {
  readonly step: string;
  readonly before: States;
  readonly after: States;
}

/** The history that question 15.14 shows for one cluster. */
export interface DebugQuestion {
  readonly cluster: 'first' | 'second';
  readonly history: readonly Transition[];
}

type Culprits = { readonly first: Culprit; readonly second: Culprit };

/**
 * The answer to question 15.14: the `Culprit` in each cluster. If the answer is a function, it is called once for each
 * cluster. It returns the answer for this cluster, or the answers for both by name.
 */
export type Debug = Culprits | ((question: DebugQuestion) => Culprit | Culprits);
